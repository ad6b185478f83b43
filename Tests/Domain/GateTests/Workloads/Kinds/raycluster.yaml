object: {apiVersion: ray.io/v1, kind: RayCluster, metadata: {name: x},
  spec: {headGroupSpec: {template: {spec: {containers: [{name: main, image: "example/app:1"}]}}},
  workerGroupSpecs: [{groupName: gpu, replicas: 2,
  template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
  image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}}
references: []
readyStatus: {state: ready, desiredWorkerReplicas: 2, readyWorkerReplicas: 2}
gpus: 16  # 2 workers x 8
hourly: "110.08"  # 16 x 6.88
scale:
  spec: {headGroupSpec: {template: {spec: {containers: [{name: main, image: "example/app:1"}]}}},
    workerGroupSpecs: [{groupName: gpu, replicas: 3,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}
  gpus: 24  # 3 workers x 8
  hourly: "165.12"  # 24 x 6.88
suspend: {spec: {suspend: true}}
variants:
- name: hosts
  spec: {headGroupSpec: {template: {spec: {containers: [{name: main, image: "example/app:1"}]}}},
    workerGroupSpecs: [{groupName: gpu, replicas: 2, numOfHosts: 2,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}
  gpus: 32  # 2 replicas x 2 hosts x 8
- name: minimum above replicas
  spec: {headGroupSpec: {template: {spec: {containers: [{name: main, image: "example/app:1"}]}}},
    workerGroupSpecs: [{groupName: gpu, replicas: 0, minReplicas: 3,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}
  gpus: 24  # raised to 3, x 8
- name: autoscaling
  spec: {enableInTreeAutoscaling: true, headGroupSpec: {template: {spec: {containers: [{name: main,
    image: "example/app:1"}]}}}, workerGroupSpecs: [{groupName: gpu, replicas: 1, maxReplicas: 4,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}
  gpus: 32  # 0 to 4, x 8
  leastGPUs: 0
- name: autoscaling without a maximum
  spec: {enableInTreeAutoscaling: true, headGroupSpec: {template: {spec: {containers: [{name: main,
    image: "example/app:1"}]}}}, workerGroupSpecs: [{groupName: gpu, replicas: 1,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}
  unknown: true
- name: suspended group
  spec: {headGroupSpec: {template: {spec: {containers: [{name: main, image: "example/app:1"}]}}},
    workerGroupSpecs: [{groupName: gpu, replicas: 2, suspend: true,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}
  gpus: 0  # the group has no pods
- name: GPUs in the autoscaler
  spec: {enableInTreeAutoscaling: true, autoscalerOptions: {resources: {limits: {nvidia.com/gpu: 2}}},
    headGroupSpec: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: main, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}]}}}}
  gpus: 3  # 1 in the head + 2 in its sidecar
