policy: team-workloads.yaml
with: [../story/02-prices.yaml]
cases:
- name: one more replica with one H100 passes
  given:
    namespace: &search {name: search-prod, labels: {team: search}}
    oldObject: &chat
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: chat}
      spec:
        replicas: 10
        template: &pod
          spec:
            nodeSelector: {karpenter.k8s.aws/instance-gpu-name: h100}
            containers: [{name: model, image: "chat:1", resources: {limits: {nvidia.com/gpu: 1}}}]
    object: &more {<<: *chat, spec: {replicas: 11, template: *pod}}
  expect: {decision: Allow, quorum: 0, cost: {hourlyDelta: "12.29"}}

- name: a RayCluster that can grow to eight H100 needs two approvers
  given:
    namespace: *search
    object:
      apiVersion: ray.io/v1
      kind: RayCluster
      metadata: {name: tune}
      spec:
        enableInTreeAutoscaling: true
        headGroupSpec: {template: {spec: {containers: [{name: head, image: "ray:1"}]}}}
        workerGroupSpecs: [{groupName: gpu, minReplicas: 0, maxReplicas: 8, template: *pod}]
  expect: {decision: RequireApproval, rule: team-workloads/costly, quorum: 2, cost: {hourlyDelta: "98.32"}}

- name: the workloads of the team's other namespaces count
  given:
    namespace: *search
    oldObject: *chat
    object: *more
    others:
    - {apiVersion: v1, kind: Namespace, metadata: {name: search-dev, labels: {team: search}}}
    - &trial {<<: *chat, metadata: {name: trial, namespace: search-dev}, spec: {replicas: 14, template: *pod}}
  expect: {decision: Deny, rule: team-workloads/budget.maxHourly, code: RateOverBudget}

- name: those of another team do not
  given:
    namespace: *search
    oldObject: *chat
    object: *more
    others:
    - {apiVersion: v1, kind: Namespace, metadata: {name: search-dev, labels: {team: research}}}
    - *trial
  expect: {decision: Allow}

- name: the cost of a chart is unknown, so it passes no budget
  given:
    namespace: *search
    object:
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: chat}
      spec: {values: {replicaCount: 40}}
  expect: {decision: Deny, cost: {unknown: true}}

- name: nothing changes on a Saturday
  given: {namespace: *search, oldObject: *chat, object: *more, now: "2026-01-03T12:00:00Z"}
  expect: {decision: Deny, rule: team-workloads/weekend}
