policy: agents.yaml
cases:
- name: an agent that searches an index outside of Europe is denied
  given:
    object:
      kind: AgentConfig
      metadata: {name: assistant}
      spec: &assistant
        owner: {team: checkout}
        riskClass: ChangeMaking
        model: example/assistant-large-2026-09
        tools: [prometheus-query]
        retrieval:
        - {index: runbooks, region: us, encryptedAtRest: true}
  expect: {decision: Deny, rule: agents/retrievalRegions}

- name: an index that is not encrypted is denied
  given:
    object:
      kind: AgentConfig
      metadata: {name: assistant}
      spec: {<<: *assistant, retrieval: [{index: runbooks, region: eu}]}
  expect: {decision: Deny, rule: agents/requireEncryptionAtRest, code: IndexNotEncrypted}

- name: an agent with a shell is denied
  given:
    object:
      kind: AgentConfig
      metadata: {name: assistant}
      spec: {<<: *assistant, retrieval: [], tools: [shell-exec]}
  expect: {decision: Deny, rule: agents/tools, code: NameDenied}

- name: a model that nobody approved is denied
  given:
    object:
      kind: AgentConfig
      metadata: {name: assistant}
      spec: {<<: *assistant, retrieval: [], model: elsewhere/other}
  expect: {decision: Deny, rule: agents/models}

- name: the rest is fine
  given:
    object:
      kind: AgentConfig
      metadata: {name: assistant}
      spec: {<<: *assistant, retrieval: [{index: runbooks, region: eu, encryptedAtRest: true}]}
  expect: {decision: Allow}
