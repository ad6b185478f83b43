policy: no-a100-in-nonprod.yaml
with: [../story/02-prices.yaml]
cases:
- name: an A100 pool outside production is denied
  given:
    namespace: {name: checkout-dev, labels: {env: nonprod}}
    object:
      kind: GPUNodePool
      metadata: {name: train}
      spec: &pool
        gpuClass: nvidia-a100-40gb
        instanceType: p4d.24xlarge
        gpusPerNode: 8
        replicas: 1
        region: eu-west-1
        provider: {none: {}}
  expect:
    decision: Deny
    rule: no-a100-in-nonprod/gpuClasses
    code: NameDenied

- name: one more node of another class is fine
  given:
    namespace: {name: checkout-dev, labels: {env: nonprod}}
    oldObject:
      kind: GPUNodePool
      metadata: {name: l4}
      spec: &l4 {gpuClass: nvidia-l4, instanceType: g6.xlarge, replicas: 2, region: eu-west-1, provider: {none: {}}}
    object:
      kind: GPUNodePool
      metadata: {name: l4}
      spec: {<<: *l4, replicas: 3}
  expect: {decision: Allow}

- name: an agent's task is held to it like a person's edit
  given:
    namespace: {name: checkout-dev, labels: {env: nonprod}}
    others:
    - kind: AgentConfig
      metadata: {name: devops-assistant}
      spec: {owner: {team: checkout}, riskClass: ChangeMaking, model: example/assistant-large-2026-09}
    object:
      kind: AgentTask
      metadata: {name: a100-experiment}
      spec:
        agent: devops-assistant
        objective: Compare the fraud model's latency on A100 with that on L4
        justification: Experiment 118, asked for by the fraud team
        changes:
        - name: a100-pool
          target: {kind: GPUNodePool, name: train}
          spec: *pool
  expect: {decision: Deny, rule: no-a100-in-nonprod/gpuClasses}

- name: in production the policy says nothing, and the baseline asks for approval of a new pool
  given:
    namespace: {name: checkout-prod, labels: {env: prod}}
    object:
      kind: GPUNodePool
      metadata: {name: train}
      spec: *pool
  expect: {decision: RequireApproval, rule: baseline/high-impact}

- name: a namespace whose labels nobody knows is taken to match
  given:
    object:
      kind: GPUNodePool
      metadata: {name: train}
      spec: *pool
  expect: {decision: Deny, rule: no-a100-in-nonprod/gpuClasses}
