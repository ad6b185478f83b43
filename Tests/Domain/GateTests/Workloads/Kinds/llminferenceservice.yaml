object: {apiVersion: serving.kserve.io/v1alpha2, kind: LLMInferenceService, metadata: {name: x},
  spec: {model: {uri: "pvc://models/a"}, replicas: 2,
  template: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
  image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}}
references: []
readyStatus: {conditions: [{type: Ready, status: "True", reason: Ready, message: "",
  lastTransitionTime: "2026-01-01T00:00:00Z"}]}
gpus: 16  # 2 replicas x 8
hourly: "110.08"  # 16 x 6.88
scale:
  spec: {model: {uri: "pvc://models/a"}, replicas: 3,
    template: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}
  gpus: 24  # 3 replicas x 8
  hourly: "165.12"  # 24 x 6.88
suspendAnnotations: {serving.kserve.io/stop: "true"}
variants:
- name: prefill
  spec: {model: {uri: "pvc://models/a"}, template: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: main, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}]},
    prefill: {replicas: 2, template: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: main, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 2}}}]}}}
  gpus: 5  # 1 + 2 x 2
- name: data parallelism
  spec: {model: {uri: "pvc://models/a"}, parallelism: {data: 32, dataLocal: 8},
    template: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]},
    worker: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}]}}
  gpus: 32  # 32 / 8 = 4 pods x 8
- name: pods from a base
  spec: {model: {uri: "pvc://models/a"}, replicas: 3, baseRefs: [{name: big}]}
  references: [{apiVersion: serving.kserve.io/v1alpha2, kind: LLMInferenceServiceConfig, metadata: {name: big},
    spec: {replicas: 1, template: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    containers: [{name: main, image: "example/app:1", resources: {limits: {nvidia.com/gpu: 4}}}]}}}]
  gpus: 12  # 3 replicas x 4
- name: base in another namespace
  spec: {model: {uri: "pvc://models/a"}, baseRefs: [{name: elsewhere}]}
  unknown: true
- name: replaced preset
  spec: {model: {uri: "pvc://models/a"}}
  references: [{apiVersion: serving.kserve.io/v1alpha2, kind: LLMInferenceServiceConfig,
    metadata: {name: kserve-config-llm-template}, spec: {replicas: 4}}]
  unknown: true
- name: GPUs in the scheduler
  spec: {model: {uri: "pvc://models/a"}, router: {scheduler: {replicas: 2,
    template: {nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, containers: [{name: main,
    image: "example/app:1", resources: {limits: {nvidia.com/gpu: 1}}}]}}}}
  gpus: 2  # 2 replicas x 1
- name: Go template
  spec: {model: {uri: "pvc://models/a"}, template: {containers: [{name: main, args: ["{{ print 1 }}"]}]}}
  unknown: true
