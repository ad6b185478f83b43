object: {apiVersion: kubeflow.org/v2beta1, kind: MPIJob, metadata: {name: x},
  spec: {runPolicy: {cleanPodPolicy: Running}, mpiReplicaSpecs: {
    Launcher: {template: {spec: {containers: [{name: main, image: "example/app:1"}]}}},
    Worker: {replicas: 2, template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: main, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}}}
references: []
readyStatus: {conditions: [{type: Running, status: "True"}]}
finishedStatus: {conditions: [{type: Succeeded, status: "True"}]}
gpus: 16  # 2 workers x 8
hourly: "110.08"  # 16 x 6.88
scale:
  spec: {runPolicy: {cleanPodPolicy: Running}, mpiReplicaSpecs: {
    Launcher: {template: {spec: {containers: [{name: main, image: "example/app:1"}]}}},
    Worker: {replicas: 3, template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: main, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}}
  gpus: 24  # 3 workers x 8
  hourly: "165.12"  # 24 x 6.88
suspend: {spec: {runPolicy: {suspend: true}}}
variants:
- name: default replicas
  spec: {mpiReplicaSpecs: {
    Launcher: {template: {spec: {containers: [{name: main, image: "example/app:1"}]}}},
    Worker: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: main, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}}
  gpus: 0  # no workers
