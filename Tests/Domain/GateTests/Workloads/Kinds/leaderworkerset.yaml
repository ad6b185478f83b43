object: {apiVersion: leaderworkerset.x-k8s.io/v1, kind: LeaderWorkerSet, metadata: {name: x}, spec: {replicas: 1,
  leaderWorkerTemplate: {size: 2,
  workerTemplate: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
  image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}}
references: []
readyStatus: {replicas: 1, readyReplicas: 1, updatedReplicas: 1, conditions: [{type: Available, status: "True",
  reason: Available, message: "", lastTransitionTime: "2026-01-01T00:00:00Z"}]}
gpus: 16  # 1 group x 2 pods x 8
hourly: "110.08"  # 16 x 6.88
scale:
  spec: {replicas: 2, leaderWorkerTemplate: {size: 2,
    workerTemplate: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}
  gpus: 32  # 2 groups x 2 pods x 8
  hourly: "220.16"  # 32 x 6.88
variants:
- name: defaults
  spec: {leaderWorkerTemplate: {workerTemplate: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: main, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}
  gpus: 8  # 1 group of 1 pod
- name: own leader
  spec: {replicas: 2, leaderWorkerTemplate: {size: 3,
    leaderTemplate: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}]}},
    workerTemplate: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 4}}}]}}}}
  gpus: 18  # 2 x (1 + 2 x 4)
- name: no groups
  spec: {replicas: 0, leaderWorkerTemplate: {size: 2,
    workerTemplate: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}}
  gpus: 0  # 0 x 2 x 8
