object: {apiVersion: kubeflow.org/v1, kind: PyTorchJob, metadata: {name: x},
  spec: {runPolicy: {cleanPodPolicy: Running},
  pytorchReplicaSpecs: {Master: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
  containers: [{name: pytorch, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}},
  Worker: {replicas: 1, template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
  containers: [{name: pytorch, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}}}
references: []
readyStatus: {replicaStatuses: {Master: {active: 1}, Worker: {active: 1}}, conditions: [{type: Running,
  status: "True", reason: Running, message: "", lastTransitionTime: "2026-01-01T00:00:00Z"}]}
finishedStatus: {replicaStatuses: {Master: {succeeded: 1}, Worker: {succeeded: 1}}, conditions: [{type: Succeeded,
  status: "True", reason: Succeeded, message: "", lastTransitionTime: "2026-01-01T00:00:00Z"}]}
gpus: 16  # (1 master + 1 worker) x 8
hourly: "110.08"  # 16 x 6.88
scale:
  spec: {runPolicy: {cleanPodPolicy: Running},
    pytorchReplicaSpecs: {Master: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: pytorch, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}},
    Worker: {replicas: 2, template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: pytorch, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}}
  gpus: 24  # (1 master + 2 workers) x 8
  hourly: "165.12"  # 24 x 6.88
suspend: {spec: {runPolicy: {cleanPodPolicy: Running, suspend: true}}}
variants:
- name: default replicas
  spec: {pytorchReplicaSpecs: {Worker: {template: {spec: {
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: pytorch,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}}
  gpus: 8  # 1 x 8
- name: elastic
  spec: {elasticPolicy: {minReplicas: 1, maxReplicas: 4}, pytorchReplicaSpecs: {Worker: {replicas: 2,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: pytorch,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}}
  gpus: 32  # 1 to 4, x 8
  leastGPUs: 8
- name: elastic with a lowercase role
  spec: {elasticPolicy: {minReplicas: 3},
    pytorchReplicaSpecs: {worker: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: pytorch, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}}
  gpus: 24  # minReplicas is also the maximum, 3 x 8
