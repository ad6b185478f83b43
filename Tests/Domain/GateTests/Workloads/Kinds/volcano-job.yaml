object: {apiVersion: batch.volcano.sh/v1alpha1, kind: Job, metadata: {name: x}, spec: {tasks: [{name: a, replicas: 2,
  template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
  image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}}
references: []
readyStatus: {state: {phase: Running}, running: 2}
finishedStatus: {state: {phase: Completed}, succeeded: 2}
gpus: 16  # 2 replicas x 8
hourly: "110.08"  # 16 x 6.88
scale:
  spec: {tasks: [{name: a, replicas: 3,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}
  gpus: 24  # 3 replicas x 8
  hourly: "165.12"  # 24 x 6.88
variants:
- name: small gang
  spec: {minAvailable: 1, tasks: [{name: a, replicas: 4, minAvailable: 1,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}
  gpus: 32  # all 4 replicas x 8
- name: several tasks
  spec: {tasks: [{name: a, replicas: 1,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}]}}}, {name: b, replicas: 2,
    template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 4}}}]}}}]}
  gpus: 9  # 1 + 2 x 4
- name: no replicas
  spec: {tasks: [{name: a, template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: main, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}]}
  gpus: 0  # the default is 0
