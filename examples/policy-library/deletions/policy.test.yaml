policy: policy.yaml
with: [../prices.yaml]
cases:
- name: deleting a pool needs two approvers
  given:
    oldObject: &pool
      kind: GPUNodePool
      metadata: {name: l4, namespace: ml}
      spec: &spec {gpuClass: nvidia-l4, replicas: 4, region: eu-west-1, provider: {none: {}}}
  expect: {decision: RequireApproval, rule: deletions/two-approvers, quorum: 2}

- name: tripling a pool needs only the baseline approval
  given:
    oldObject: *pool
    object: {<<: *pool, spec: {<<: *spec, replicas: 12}}
  expect: {decision: RequireApproval, rule: baseline/high-impact, quorum: 1}
