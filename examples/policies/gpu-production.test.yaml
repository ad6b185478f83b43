policy: gpu-production.yaml
with: [../story/01-namespaces.yaml, ../story/02-prices.yaml]
cases:
- name: two H100 nodes more need two approvals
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
        encryption: {atRest: true}
        provider: {none: {}}
    object:
      kind: GPUNodePool
      metadata: {name: h100, namespace: checkout-prod}
      spec: {<<: *h100, replicas: 4}
  expect: {decision: RequireApproval, rule: gpu-production/risky-or-expensive, code: ApprovalRequired}

- name: one L4 node more goes through by itself
  given:
    oldObject:
      kind: GPUNodePool
      metadata: {name: l4, namespace: checkout-prod}
      spec: &l4
        gpuClass: nvidia-l4
        instanceType: g6.xlarge
        replicas: 2
        region: eu-west-1
        encryption: {atRest: true}
        provider: {none: {}}
    object:
      kind: GPUNodePool
      metadata: {name: l4, namespace: checkout-prod}
      spec: {<<: *l4, replicas: 3}
  expect: {decision: Allow}

- name: training data must be encrypted at rest
  given:
    object:
      kind: GPUNodePool
      metadata: {name: l4, namespace: checkout-prod}
      spec: {<<: *l4, encryption: {atRest: false}}
  expect: {decision: Deny, rule: gpu-production/requireEncryptionAtRest}

- name: a region outside of Europe is denied
  given:
    object:
      kind: GPUNodePool
      metadata: {name: l4, namespace: checkout-prod}
      spec: {<<: *l4, region: us-east-1}
  expect: {decision: Deny, rule: gpu-production/regions, code: NameNotAllowed}

- name: four times the nodes at once are denied
  given:
    oldObject:
      kind: GPUNodePool
      metadata: {name: l4, namespace: checkout-prod}
      spec: {<<: *l4}
    object:
      kind: GPUNodePool
      metadata: {name: l4, namespace: checkout-prod}
      spec: {<<: *l4, replicas: 8}
  expect: {decision: Deny, rule: gpu-production/maxScaleFactor}

- name: what stands beside the pool counts against the budget
  given:
    others:
    - kind: GPUNodePool
      metadata: {name: other, namespace: checkout-prod}
      spec: {<<: *h100, replicas: 6}
    object:
      kind: GPUNodePool
      metadata: {name: h100, namespace: checkout-prod}
      spec: {<<: *h100, replicas: 2}
  expect: {decision: Deny, rule: gpu-production/budget.maxHourly}

- name: deleting a pool with nodes needs two approvals
  given:
    oldObject:
      kind: GPUNodePool
      metadata: {name: h100, namespace: checkout-prod}
      spec: *h100
  expect: {decision: RequireApproval, rule: gpu-production/risky-or-expensive}
