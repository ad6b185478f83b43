object: {apiVersion: ray.io/v1, kind: RayJob, metadata: {name: x}, spec: {entrypoint: train,
  shutdownAfterJobFinishes: true, rayClusterSpec: {headGroupSpec: {template: {spec: {containers: [{name: main,
  image: "example/app:1"}]}}}, workerGroupSpecs: [{groupName: gpu, replicas: 2,
  template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
  image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}}}
references: []
readyStatus: {jobDeploymentStatus: Running, jobStatus: RUNNING}
finishedStatus: {jobDeploymentStatus: Complete, jobStatus: SUCCEEDED}
gpus: 16  # 2 workers x 8
hourly: "110.08"  # 16 x 6.88
scale:
  spec: {entrypoint: train, shutdownAfterJobFinishes: true,
    rayClusterSpec: {headGroupSpec: {template: {spec: {containers: [{name: main, image: "example/app:1"}]}}},
    workerGroupSpecs: [{groupName: gpu, replicas: 3,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}}
  gpus: 24  # 3 workers x 8
  hourly: "165.12"  # 24 x 6.88
suspend: {spec: {suspend: true}}
variants:
- name: GPUs in the submitter
  spec: {submitterPodTemplate: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: main, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 2}}}]}},
    rayClusterSpec: {headGroupSpec: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: main, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}]}}}}}
  gpus: 3  # 1 in the head + 2
- name: existing cluster
  spec: {clusterSelector: {ray.io/cluster: other}}
  gpus: 0  # the cluster is counted by itself
- name: suspend that the operator refuses
  spec: {suspend: true,
    rayClusterSpec: {headGroupSpec: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: main, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}]}}}}}
  gpus: 1  # the head
- name: autoscaling without a maximum
  spec: {rayClusterSpec: {enableInTreeAutoscaling: true, headGroupSpec: {template: {spec: {containers: [{name: main,
    image: "example/app:1"}]}}}, workerGroupSpecs: [{groupName: gpu, replicas: 1,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}}
  unknown: true
