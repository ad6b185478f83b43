policy: policy.yaml
with: [../prices.yaml]
cases:
- name: adding 20 USD per hour needs no approval
  given:
    oldObject: &pool
      kind: GPUNodePool
      metadata: {name: h100, namespace: ml}
      spec: &spec {gpuClass: nvidia-h100-80gb, replicas: 8, region: eu-west-1, provider: {none: {}}}
    object: {<<: *pool, spec: {<<: *spec, replicas: 10}}
  expect: {decision: Allow, cost: {hourlyDelta: "20"}}

- name: adding 30 USD per hour needs one approver
  given:
    oldObject: *pool
    object: {<<: *pool, spec: {<<: *spec, replicas: 11}}
  expect: {decision: RequireApproval, rule: expensive-scale-ups/expensive, quorum: 1, cost: {hourlyDelta: "30"}}
