# Tests the policy of the README.
policy: ../first-task/policy.yaml
with: [../story/01-namespaces.yaml, ../story/02-prices.yaml]
cases:
- name: one node more needs no approval
  given:
    oldObject: &before
      kind: GPUNodePool
      metadata: &pool {name: l4-batch, namespace: checkout-dev}
      spec: &l4 {gpuClass: nvidia-l4, instanceType: g6.xlarge, gpusPerNode: 1, replicas: 5, region: eu-west-1, provider: {none: {}}}
    object: {kind: GPUNodePool, metadata: *pool, spec: {<<: *l4, replicas: 6}}
  expect: {decision: Allow}

- name: two H100 nodes need an approval
  given:
    oldObject: &empty
      kind: GPUNodePool
      metadata: &burst {name: h100-burst, namespace: checkout-dev}
      spec: &h100 {<<: *l4, gpuClass: nvidia-h100-80gb, instanceType: p5.48xlarge, gpusPerNode: 8, replicas: 0}
    object: {kind: GPUNodePool, metadata: *burst, spec: {<<: *h100, replicas: 2}}
  expect: {decision: RequireApproval, rule: dev-gpus/expensive}

- name: seventeen nodes are denied
  given:
    oldObject: *before
    object: {kind: GPUNodePool, metadata: *pool, spec: {<<: *l4, replicas: 17}}
  expect: {decision: Deny, rule: dev-gpus/maxNodesPerPool}

- name: three H100 nodes are over the budget
  given:
    oldObject: *empty
    object: {kind: GPUNodePool, metadata: *burst, spec: {<<: *h100, replicas: 3}}
  expect: {decision: Deny, rule: dev-gpus/budget.maxHourly}
