policy: committee.yaml
with: [../story/01-namespaces.yaml, ../story/02-prices.yaml]
cases:
- name: deleting a pool with nodes needs two owners and somebody of finance
  given:
    oldObject:
      kind: GPUNodePool
      metadata: {name: h100, namespace: checkout-prod}
      spec: &h100
        gpuClass: nvidia-h100-80gb
        instanceType: p5.48xlarge
        gpusPerNode: 8
        replicas: 2
        region: eu-west-1
        provider: {none: {}}
  expect:
    decision: RequireApproval
    rule: committee/destructive
    code: ApprovalRequired

- name: at night nothing changes
  given:
    now: "2026-01-01T22:00:00Z"
    oldObject:
      kind: GPUNodePool
      metadata: {name: h100, namespace: checkout-prod}
      spec: *h100
  expect: {decision: Deny, rule: committee/nights, code: Frozen}

- name: elsewhere the policy says nothing, and the baseline asks for approval of a new pool
  given:
    object:
      kind: GPUNodePool
      metadata: {name: l4, namespace: sandbox}
      spec: {<<: *h100, gpuClass: nvidia-l4, instanceType: g6.xlarge, gpusPerNode: 1}
    namespace: {name: sandbox, labels: {env: dev}}
  expect: {decision: RequireApproval, rule: baseline/high-impact}
