object: {apiVersion: jobset.x-k8s.io/v1alpha2, kind: JobSet, metadata: {name: x}, spec: {replicatedJobs: [{name: a,
  template: {spec: {parallelism: 2, completions: 2,
  template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
  image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}}]}}
references: []
readyStatus: {replicatedJobsStatus: [{name: a, ready: 1, active: 1, succeeded: 0, failed: 0, suspended: 0}]}
finishedStatus: {terminalState: Completed, conditions: [{type: Completed, status: "True", reason: Completed,
  message: "", lastTransitionTime: "2026-01-01T00:00:00Z"}]}
gpus: 16  # 1 job x 2 pods x 8
hourly: "110.08"  # 16 x 6.88
# The CRD allows this update; the operator's webhook may refuse it.
scale:
  spec: {replicatedJobs: [{name: a, template: {spec: {parallelism: 3, completions: 3,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}}]}
  gpus: 24  # 1 job x 3 pods x 8
  hourly: "165.12"  # 24 x 6.88
suspend: {spec: {suspend: true}}
variants:
- name: defaults
  spec: {replicatedJobs: [{name: a,
    template: {spec: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: main, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}}]}
  gpus: 8  # 1 job x 1 pod x 8
- name: several jobs
  spec: {replicatedJobs: [{name: a, replicas: 3, template: {spec: {parallelism: 2,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 4}}}]}}}}}, {name: b,
    template: {spec: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: main, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}]}}}}}]}
  gpus: 25  # 3 x 2 x 4 + 1
- name: fewer completions
  spec: {replicatedJobs: [{name: a, template: {spec: {parallelism: 4, completions: 2,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}}]}
  gpus: 16  # 2 pods x 8
- name: zero replicas
  spec: {replicatedJobs: [{name: a, replicas: 0,
    template: {spec: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: main, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}}]}
  gpus: 8  # defaulted to 1, x 8
