policy: policy.yaml
with: [../prices.yaml]
cases:
- name: a restart needs no approval
  given:
    oldObject: &web
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop}
      spec:
        replicas: 4
        template: &template
          spec: {containers: [{name: web, image: "registry.example.com/web:1"}]}
    object:
      <<: *web
      spec:
        replicas: 4
        template:
          <<: *template
          metadata: {annotations: {kubectl.kubernetes.io/restartedAt: "2026-01-01T12:00:00Z"}}
  expect: {decision: Allow}

- name: scaling to 10 replicas needs no approval
  given: {oldObject: *web, object: {<<: *web, spec: {replicas: 10, template: *template}}}
  expect: {decision: Allow}

- name: scaling to 11 replicas needs approval
  given: {oldObject: *web, object: {<<: *web, spec: {replicas: 11, template: *template}}}
  expect: {decision: RequireApproval, rule: baseline/high-impact}

- name: scaling to 1 replica needs approval
  given: {oldObject: *web, object: {<<: *web, spec: {replicas: 1, template: *template}}}
  expect: {decision: RequireApproval, rule: baseline/high-impact}

- name: a new image needs approval
  given:
    oldObject: *web
    object: {<<: *web, spec: {replicas: 4, template: {spec: {containers: [{name: web, image: "registry.example.com/web:2"}]}}}}
  expect: {decision: RequireApproval, rule: baseline/high-impact}
