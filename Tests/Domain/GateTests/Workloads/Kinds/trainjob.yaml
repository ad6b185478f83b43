object: {apiVersion: trainer.kubeflow.org/v1alpha1, kind: TrainJob, metadata: {name: x},
  spec: {runtimeRef: {name: torch, kind: TrainingRuntime}, trainer: {numNodes: 2,
  resourcesPerNode: {limits: {nvidia.com/gpu: 8}}}}}
references:
- {apiVersion: trainer.kubeflow.org/v1alpha1, kind: TrainingRuntime, metadata: {name: torch},
  spec: {mlPolicy: {numNodes: 3, torch: {}}, template: {spec: {replicatedJobs: [{name: node,
  template: {metadata: {labels: {trainer.kubeflow.org/trainjob-ancestor-step: trainer}},
  spec: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: node,
  image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}]}}}}}]}}}}
readyStatus: {jobsStatus: [{name: node, ready: 1, active: 1, succeeded: 0, failed: 0, suspended: 0}]}
finishedStatus: {conditions: [{type: Complete, status: "True", reason: Complete, message: "",
  lastTransitionTime: "2026-01-01T00:00:00Z"}]}
gpus: 16  # 2 nodes x 8
hourly: "110.08"  # 16 x 6.88
immutable: true  # the CRD forbids changes of spec.trainer
scale:
  spec: {runtimeRef: {name: torch, kind: TrainingRuntime}, trainer: {numNodes: 3,
    resourcesPerNode: {limits: {nvidia.com/gpu: 8}}}}
  gpus: 24  # 3 nodes x 8
  hourly: "165.12"  # 24 x 6.88
suspend: {spec: {suspend: true}}
variants:
- name: all from the runtime
  spec: {runtimeRef: {name: wide}}
  references: [{apiVersion: trainer.kubeflow.org/v1alpha1, kind: ClusterTrainingRuntime, metadata: {name: wide},
    spec: {mlPolicy: {numNodes: 3}, template: {spec: {replicatedJobs: [{name: node,
    template: {metadata: {labels: {trainer.kubeflow.org/trainjob-ancestor-step: trainer}},
    spec: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 2}}}]}}}}}]}}}}]
  gpus: 6  # 3 nodes x 2
- name: missing runtime
  spec: {runtimeRef: {name: missing}, trainer: {numNodes: 1, resourcesPerNode: {limits: {nvidia.com/gpu: 1}}}}
  unknown: true
- name: MPI launcher as a node
  spec: {runtimeRef: {name: mpi}, trainer: {numNodes: 3, resourcesPerNode: {limits: {nvidia.com/gpu: 8}}}}
  references: [{apiVersion: trainer.kubeflow.org/v1alpha1, kind: ClusterTrainingRuntime, metadata: {name: mpi},
    spec: {mlPolicy: {numNodes: 1, mpi: {runLauncherAsNode: true}},
    template: {spec: {replicatedJobs: [{name: launcher,
    template: {metadata: {labels: {trainer.kubeflow.org/trainjob-ancestor-step: trainer}},
    spec: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: node,
    image: "example/app:1"}]}}}}}, {name: node,
    template: {spec: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: node, image: "example/app:1"}]}}}}}]}}}}]
  gpus: 24  # (1 launcher + 2 nodes) x 8
- name: selector from a patch
  spec: {runtimeRef: {name: plain}, trainer: {resourcesPerNode: {limits: {nvidia.com/gpu: 4}}},
    runtimePatches: [{manager: example.com/agent,
    trainingRuntimeSpec: {template: {spec: {replicatedJobs: [{name: node,
    template: {spec: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}}}}}}]}}}}]}
  references: [{apiVersion: trainer.kubeflow.org/v1alpha1, kind: ClusterTrainingRuntime, metadata: {name: plain},
    spec: {mlPolicy: {torch: {}}, template: {spec: {replicatedJobs: [{name: node,
    template: {metadata: {labels: {trainer.kubeflow.org/trainjob-ancestor-step: trainer}},
    spec: {template: {spec: {containers: [{name: node, image: "example/app:1"}]}}}}}]}}}}]
  gpus: 4  # 1 node x 4
