policy: policy.yaml
with: [../prices.yaml]
cases:
- name: a new encrypted pool in Ireland needs only the baseline approval
  given:
    object: &pool
      kind: GPUNodePool
      metadata: {name: l4, namespace: ml}
      spec: &spec {gpuClass: nvidia-l4, replicas: 1, region: eu-west-1, encryption: {atRest: true}, provider: {none: {}}}
  expect: {decision: RequireApproval, rule: baseline/high-impact}

- name: a pool in Virginia is denied
  given: {object: {<<: *pool, spec: {<<: *spec, region: us-east-1}}}
  expect: {decision: Deny, rule: regions-and-encryption/regions}

- name: a pool without encryption is denied
  given: {object: {<<: *pool, spec: {<<: *spec, encryption: {atRest: false}}}}
  expect: {decision: Deny, rule: regions-and-encryption/requireEncryptionAtRest}
