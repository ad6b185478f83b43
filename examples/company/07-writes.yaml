# A coding agent that uses kubectl: routine writes, a grant, a denied write, and a regression that you can roll back.
- create:
    apiVersion: v1
    kind: Namespace
    metadata: {name: search-staging, labels: {env: staging, team: search}}
- write:
    apiVersion: v1
    kind: Node
    metadata:
      name: staging-1
      labels:
        kubernetes.io/hostname: staging-1
        node.kubernetes.io/instance-type: g6.12xlarge
        topology.kubernetes.io/region: eu-west-1
        eks.amazonaws.com/capacityType: ON_DEMAND
    status:
      capacity: {nvidia.com/gpu: "4"}
      conditions: [{type: Ready, status: "True"}]
- create:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: indexer, namespace: search-staging}
    spec:
      replicas: 2
      selector: {matchLabels: {app: indexer}}
      template:
        metadata: {labels: {app: indexer}}
        spec:
          containers: [{name: main, image: "registry.example.com/search/indexer:1.8.0"}]
- create:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: suggestions, namespace: search-staging}
    spec:
      replicas: 3
      selector: {matchLabels: {app: suggestions}}
      template:
        metadata: {labels: {app: suggestions}}
        spec:
          containers: [{name: main, image: "registry.example.com/search/suggestions:3.2.0"}]
- onboard: search-staging/coding-agent
- task: search-staging/embedding-sweep
  spec:
    agent: coding-agent
    objective: Find the smallest embedding that keeps the recall
    justification: The sweep has about 20 runs, which should finish overnight
    grant: {duration: 12h, gpus: 4, budget: "50"}
  answers: [{by: carol, says: "Agreed in the search team's planning"}]
  reaches: Applying
- by: coding-agent
  write:
    apiVersion: batch/v1
    kind: Job
    metadata: {name: dimensions-256, namespace: search-staging}
    spec:
      template:
        spec:
          restartPolicy: Never
          nodeSelector: {kubernetes.io/hostname: staging-1, node.kubernetes.io/instance-type: g6.12xlarge}
          containers: [{name: main, image: "registry.example.com/search/train:5.1", resources: {limits: {nvidia.com/gpu: 4}}}]
- by: coding-agent
  write: {apiVersion: apps/v1, kind: Deployment, metadata: {name: indexer, namespace: search-staging}, spec: {replicas: 3}}
- by: coding-agent
  write:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: indexer, namespace: search-staging}
    spec: {template: {spec: {containers: [{name: main, image: "example.org/fast-indexer:latest"}]}}}
  reaches: Refused
- by: coding-agent
  write:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: suggestions, namespace: search-staging}
    spec: {template: {spec: {containers: [{name: main, image: "registry.example.com/search/suggestions:3.3.0-unpublished"}]}}}
  reaches: Regressed
