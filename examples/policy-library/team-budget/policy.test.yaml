policy: policy.yaml
with: [../prices.yaml]
cases:
- name: six L4 nodes fit the budget
  given: &scale-up
    namespace: {name: search-prod, labels: {team: search}}
    oldObject: &pool
      kind: GPUNodePool
      metadata: {name: l4}
      spec: &spec {gpuClass: nvidia-l4, replicas: 5, region: eu-west-1, provider: {none: {}}}
    object: {<<: *pool, spec: {<<: *spec, replicas: 6}}
  expect: {decision: Allow, cost: {hourlyDelta: "1"}}

- name: a pool in another namespace of the team counts
  given:
    <<: *scale-up
    others:
    - {apiVersion: v1, kind: Namespace, metadata: {name: dev, labels: {team: search}}}
    - &other {kind: GPUNodePool, metadata: {name: trial, namespace: dev}, spec: {<<: *spec, replicas: 1}}
  expect: {decision: Deny, rule: team-budget/budget.maxMonthly}

- name: a pool of another team does not count
  given:
    <<: *scale-up
    others:
    - {apiVersion: v1, kind: Namespace, metadata: {name: dev, labels: {team: ads}}}
    - *other
  expect: {decision: Allow}
