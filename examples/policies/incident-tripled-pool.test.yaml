# Tests the policy of examples/incidents/tripled-pool/README.md.
policy: ../incidents/tripled-pool/02-policy.yaml
with: [../incidents/tripled-pool/01-place.yaml]
cases:
- name: three times the pool is denied
  given:
    oldObject: &before
      kind: GPUNodePool
      metadata: {name: h100-checkout, namespace: checkout}
      spec: &h100
        gpuClass: nvidia-h100-80gb
        instanceType: p5.48xlarge
        gpusPerNode: 8
        floor: 2
        ceiling: 8
        region: eu-west-1
        encryption: {atRest: true}
        provider: {none: {}}
    object:
      kind: GPUNodePool
      metadata: {name: h100-checkout, namespace: checkout}
      spec: {<<: *h100, replicas: 6}
  expect: {decision: Deny, rule: checkout-gpus/maxScaleFactor, code: ScaleFactorTooLarge}

- name: one node more goes through by itself
  given:
    oldObject: *before
    object:
      kind: GPUNodePool
      metadata: {name: h100-checkout, namespace: checkout}
      spec: {<<: *h100, replicas: 3}
  expect: {decision: Allow}

- name: twice the pool is a person's decision
  given:
    oldObject: *before
    object:
      kind: GPUNodePool
      metadata: {name: h100-checkout, namespace: checkout}
      spec: {<<: *h100, replicas: 4}
  expect: {decision: RequireApproval, rule: checkout-gpus/dear-or-destructive}

- name: so is its end
  given: {oldObject: *before}
  expect: {decision: RequireApproval, rule: checkout-gpus/dear-or-destructive}
