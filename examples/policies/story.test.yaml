# Tests that the policies of the story have the results that its files describe.
policy: ../story/03-policies.yaml
with: [../story/01-namespaces.yaml, ../story/02-prices.yaml]
cases:
- name: a pool of L4 outside production is ready by itself
  given:
    object:
      kind: GPUNodePool
      metadata: {name: l4-batch, namespace: checkout-dev}
      spec: &l4 {gpuClass: nvidia-l4, instanceType: g6.xlarge, floor: 2, region: eu-west-1, provider: {none: {}}}
  expect: {decision: Allow}

- name: an A100 outside production is denied, also where the pool was one of L4
  given:
    oldObject:
      kind: GPUNodePool
      metadata: {name: l4-batch, namespace: checkout-dev}
      spec: *l4
    object:
      kind: GPUNodePool
      metadata: {name: l4-batch, namespace: checkout-dev}
      spec: {<<: *l4, gpuClass: nvidia-a100-40gb, instanceType: p4d.24xlarge, gpusPerNode: 8}
  expect: {decision: Deny, rule: no-a100-in-nonprod/gpuClasses, code: NameDenied}

- name: outside production only a deletion needs somebody's approval
  given:
    oldObject:
      kind: GPUNodePool
      metadata: {name: l4-batch, namespace: checkout-dev}
      spec: *l4
  expect: {decision: RequireApproval, rule: no-a100-in-nonprod/deletions}

- name: a pool of H100 in production needs 2 approvals
  given:
    object:
      kind: GPUNodePool
      metadata: {name: h100-inference, namespace: checkout-prod}
      spec: &h100
        gpuClass: nvidia-h100-80gb
        instanceType: p5.48xlarge
        gpusPerNode: 8
        floor: 2
        region: eu-west-1
        encryption: {atRest: true}
        provider: {none: {}}
  expect: {decision: RequireApproval, rule: gpu-guard/risky-or-expensive, code: ApprovalRequired}

- name: six more nodes do not fit the budget
  given:
    oldObject:
      kind: GPUNodePool
      metadata: {name: h100-inference, namespace: checkout-prod}
      spec: *h100
    object:
      kind: GPUNodePool
      metadata: {name: h100-inference, namespace: checkout-prod}
      spec: {<<: *h100, replicas: 8}
  expect: {decision: Deny, rule: gpu-guard/budget.maxHourly, code: RateOverBudget}

- name: production stays in its regions
  given:
    object:
      kind: GPUNodePool
      metadata: {name: h100-inference, namespace: checkout-prod}
      spec: {<<: *h100, region: us-east-1}
  expect: {decision: Deny, rule: gpu-guard/regions}

- name: production is encrypted at rest
  given:
    object:
      kind: GPUNodePool
      metadata: {name: h100-inference, namespace: checkout-prod}
      spec: {<<: *h100, encryption: {atRest: false}}
  expect: {decision: Deny, rule: gpu-guard/requireEncryptionAtRest}
