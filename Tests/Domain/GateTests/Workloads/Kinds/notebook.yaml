object: {apiVersion: kubeflow.org/v1, kind: Notebook, metadata: {name: x},
  spec: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
  image: "example/app:1", resources: {limits: {nvidia.com/gpu: 4}}}]}}}}
references: []
readyStatus: {readyReplicas: 1, containerState: {running: {}}, conditions: [{type: Ready, status: "True"}]}
gpus: 4  # 1 pod x 4
hourly: "27.52"  # 4 x 6.88
scale:
  spec: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}
  gpus: 8  # 1 pod x 8
  hourly: "55.04"  # 8 x 6.88
suspendAnnotations: {kubeflow-resource-stopped: "2026-01-01T00:00:00Z"}
variants:
- name: no GPUs
  spec: {template: {spec: {containers: [{name: main, image: "example/app:1"}]}}}
  gpus: 0  # none asked for
- name: sidecar
  spec: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}, {name: side, image: "example/app:1",
    resources: {limits: {nvidia.com/gpu: 2}}}]}}}
  gpus: 3  # 1 + 2
- name: init container
  spec: {template: {spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}], initContainers: [{name: init,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}
  gpus: 8  # the larger of 8 and 1
