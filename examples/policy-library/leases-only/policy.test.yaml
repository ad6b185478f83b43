policy: policy.yaml
with: [../prices.yaml]
cases:
- name: a permanent scale-up by an agent is denied
  given: &request
    others:
    - kind: AgentConfig
      metadata: {name: assistant, namespace: ml}
      spec: {riskClass: ChangeMaking, owner: {team: ml}, model: example/large, prompt: {text: Manage GPU capacity.}}
    - &pool
      kind: GPUNodePool
      metadata: {name: l4, namespace: ml}
      spec: &spec {gpuClass: nvidia-l4, replicas: 4, region: eu-west-1, provider: {none: {}}}
    object: &task
      kind: AgentTask
      metadata: {name: resize, namespace: ml}
      spec: &scale-up
        agent: assistant
        objective: Resize the pool
        justification: The load has changed
        changes: [{name: resize, target: {kind: GPUNodePool, name: l4}, spec: {replicas: 5}}]
  expect: {decision: Deny, rule: leases-only/temporary}

- name: a lease of 8 hours is allowed
  given: {<<: *request, object: {<<: *task, spec: {<<: *scale-up, lease: 8h}}}
  expect: {decision: Allow}

- name: a lease of 9 hours is denied
  given: {<<: *request, object: {<<: *task, spec: {<<: *scale-up, lease: 9h}}}
  expect: {decision: Deny, rule: leases-only/maxLease}

- name: an agent can scale down permanently
  given:
    <<: *request
    object: {<<: *task, spec: {<<: *scale-up, changes: [{name: resize, target: {kind: GPUNodePool, name: l4}, spec: {replicas: 3}}]}}
  expect: {decision: Allow}

- name: a human can scale up permanently
  given: {oldObject: *pool, object: {<<: *pool, spec: {<<: *spec, replicas: 5}}}
  expect: {decision: Allow}
