policy: policy.yaml
with: [../prices.yaml]
cases:
- name: a change passes on Friday at 17:59 in Berlin
  given: &scale-up
    now: "2026-01-02T16:59:00Z"
    namespace: {name: shop, labels: {env: prod}}
    oldObject: &pool
      kind: GPUNodePool
      metadata: {name: l4}
      spec: &spec {gpuClass: nvidia-l4, replicas: 4, region: eu-west-1, provider: {none: {}}}
    object: {<<: *pool, spec: {<<: *spec, replicas: 5}}
  expect: {decision: Allow}

- name: the freeze starts on Friday at 18:00
  given: {<<: *scale-up, now: "2026-01-02T17:00:00Z"}
  expect: {decision: Deny, rule: weekend-freeze/weekend}

- name: it still applies on Monday at 05:59
  given: {<<: *scale-up, now: "2026-01-05T04:59:00Z"}
  expect: {decision: Deny, rule: weekend-freeze/weekend}

- name: it ends on Monday at 06:00
  given: {<<: *scale-up, now: "2026-01-05T05:00:00Z"}
  expect: {decision: Allow}

- name: other environments are not frozen
  given: {<<: *scale-up, now: "2026-01-03T12:00:00Z", namespace: {name: dev, labels: {env: nonprod}}}
  expect: {decision: Allow}
