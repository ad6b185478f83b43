object: {apiVersion: ray.io/v1, kind: RayService, metadata: {name: x},
  spec: {rayClusterConfig: {headGroupSpec: {template: {spec: {containers: [{name: main, image: "example/app:1"}]}}},
  workerGroupSpecs: [{groupName: gpu, replicas: 2,
  template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
  image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}}}
references: []
readyStatus: {serviceStatus: Running, conditions: [{type: Ready, status: "True", reason: Ready, message: "",
  lastTransitionTime: "2026-01-01T00:00:00Z"}]}
gpus: 16  # 2 workers x 8
hourly: "110.08"  # 16 x 6.88
scale:
  spec: {rayClusterConfig: {headGroupSpec: {template: {spec: {containers: [{name: main, image: "example/app:1"}]}}},
    workerGroupSpecs: [{groupName: gpu, replicas: 3,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}}
  gpus: 24  # 3 workers x 8
  hourly: "165.12"  # 24 x 6.88
suspend: {spec: {suspend: true}}
variants:
- name: autoscaling
  spec: {rayClusterConfig: {enableInTreeAutoscaling: true, headGroupSpec: {template: {spec: {containers: [{name: main,
    image: "example/app:1"}]}}}, workerGroupSpecs: [{groupName: gpu, minReplicas: 1, maxReplicas: 3,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}}
  gpus: 24  # 1 to 3, x 8
  leastGPUs: 8
- name: suspend that does not reach a running cluster
  spec: {rayClusterConfig: {suspend: true,
    headGroupSpec: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: main, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}]}}}}}
  gpus: 1  # the head
- name: autoscaling without a maximum
  spec: {rayClusterConfig: {enableInTreeAutoscaling: true, headGroupSpec: {template: {spec: {containers: [{name: main,
    image: "example/app:1"}]}}}, workerGroupSpecs: [{groupName: gpu, replicas: 1,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}}
  unknown: true
