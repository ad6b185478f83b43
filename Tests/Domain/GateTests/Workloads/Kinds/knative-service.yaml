object: {apiVersion: serving.knative.dev/v1, kind: Service, metadata: {name: x},
  spec: {template: {metadata: {annotations: {autoscaling.knative.dev/max-scale: "2"}},
    spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}]}}}}
references: []
readyStatus: {conditions: [{type: Ready, status: "True"}]}
gpus: 2  # 0 to 2, x 1
hourly: "13.76"  # 2 x 6.88
scale:
  spec: {template: {metadata: {annotations: {autoscaling.knative.dev/max-scale: "4"}},
    spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}]}}}
  gpus: 4  # 0 to 4, x 1
  hourly: "27.52"  # 4 x 6.88
variants:
- name: the earlier spelling
  spec: {template: {metadata: {annotations: {autoscaling.knative.dev/minScale: "1",
    autoscaling.knative.dev/maxScale: "3"}},
    spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}]}}}
  gpus: 3
  leastGPUs: 1
- name: no maximum
  spec: {template: {metadata: {annotations: {autoscaling.knative.dev/min-scale: "1"}},
    spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}]}}}
- name: traffic to an earlier revision
  spec: {traffic: [{revisionName: x-00001, percent: 100}], template: {metadata: {annotations: {autoscaling.knative.dev/max-scale: "2"}},
    spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}]}}}
