object: {apiVersion: serving.kserve.io/v1beta1, kind: InferenceService, metadata: {name: x},
  spec: {predictor: {minReplicas: 2, maxReplicas: 2, nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
  model: {modelFormat: {name: huggingface}, resources: {limits: {nvidia.com/gpu: 8}}}}}}
references: []
readyStatus: {conditions: [{type: Ready, status: "True", reason: Ready, message: "",
  lastTransitionTime: "2026-01-01T00:00:00Z"}]}
gpus: 16  # 2 replicas x 8
hourly: "110.08"  # 16 x 6.88
scale:
  spec: {predictor: {minReplicas: 3, maxReplicas: 3, nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    model: {modelFormat: {name: huggingface}, resources: {limits: {nvidia.com/gpu: 8}}}}}
  gpus: 24  # 3 replicas x 8
  hourly: "165.12"  # 24 x 6.88
suspendAnnotations: {serving.kserve.io/stop: "true"}
variants:
- name: Knative without a maximum
  spec: {predictor: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    model: {modelFormat: {name: huggingface}, resources: {limits: {nvidia.com/gpu: 1}}}}}
  unknown: true
- name: selected runtime and no word on GPUs
  spec: {predictor: {maxReplicas: 1, model: {modelFormat: {name: huggingface}}}}
  unknown: true
- name: GPUs in the runtime
  spec: {predictor: {minReplicas: 0, maxReplicas: 2, model: {modelFormat: {name: huggingface}, runtime: big}}}
  references: [{apiVersion: serving.kserve.io/v1alpha1, kind: ServingRuntime, metadata: {name: big},
    spec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: kserve-container,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 4}}}]}}]
  gpus: 8  # 0 to 2, x 4
  leastGPUs: 0
- name: framework field and transformer
  spec: {predictor: {maxReplicas: 1, nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    triton: {resources: {limits: {nvidia.com/gpu: 1}}}}, transformer: {maxReplicas: 3,
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main, image: "example/app:1",
    resources: {limits: {nvidia.com/gpu: 2}}}]}}
  gpus: 7  # 1 + 3 x 2
- name: several nodes
  spec: {predictor: {maxReplicas: 1, nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    model: {modelFormat: {name: huggingface}, resources: {limits: {nvidia.com/gpu: 1}}},
    workerSpec: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, tensorParallelSize: 8,
    pipelineParallelSize: 2}}}
  gpus: 16  # 8 x 2, whatever the limit says
- name: previous revision kept
  spec: {predictor: {maxReplicas: 1, canaryTrafficPercent: 0,
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, model: {modelFormat: {name: huggingface},
    resources: {limits: {nvidia.com/gpu: 1}}}}}
  unknown: true
