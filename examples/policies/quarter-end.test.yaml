policy: quarter-end.yaml
with: [../story/01-namespaces.yaml]
cases:
- name: in the freeze nothing changes, however small
  given:
    now: "2026-12-31T23:59:59Z"
    oldObject:
      kind: GPUNodePool
      metadata: {name: l4, namespace: checkout-prod}
      spec: &l4 {gpuClass: nvidia-l4, replicas: 2, region: eu-west-1, provider: {none: {}}}
    object:
      kind: GPUNodePool
      metadata: {name: l4, namespace: checkout-prod}
      spec: {<<: *l4, replicas: 3}
  expect: {decision: Deny, rule: quarter-end/freeze, code: Frozen}

- name: when it is over the same change goes through
  given:
    now: "2027-01-02T00:00:00Z"
    oldObject:
      kind: GPUNodePool
      metadata: {name: l4, namespace: checkout-prod}
      spec: *l4
    object:
      kind: GPUNodePool
      metadata: {name: l4, namespace: checkout-prod}
      spec: {<<: *l4, replicas: 3}
  expect: {decision: Allow}
