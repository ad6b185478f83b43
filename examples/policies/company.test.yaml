# Tests the policies of the company that `interlock demo --console` shows.
policy: ../company/04-policies.yaml
with: [../company/02-namespaces.yaml]
cases:
- name: two H100 nodes in production need two approvals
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
  expect: {decision: RequireApproval, rule: production/risky-or-expensive}

- name: production stays in Europe
  given:
    object:
      kind: GPUNodePool
      metadata: {name: h100-inference, namespace: checkout-prod}
      spec: {<<: *h100, region: us-east-1}
  expect: {decision: Deny, rule: production/regions}

- name: research gets no H100
  given:
    object:
      kind: GPUNodePool
      metadata: {name: h100-pretraining, namespace: research}
      spec: *h100
  expect: {decision: Deny, rule: research/gpuClasses}

- name: development grows without approval
  given:
    object:
      kind: GPUNodePool
      metadata: {name: l4-batch, namespace: checkout-dev}
      spec: {gpuClass: nvidia-l4, instanceType: g6.xlarge, floor: 6, region: eu-west-1, provider: {none: {}}}
  expect: {decision: Allow}
