object: {apiVersion: apps.nvidia.com/v1alpha1, kind: NIMService, metadata: {name: x},
  spec: {image: {repository: example/app, tag: "1"}, authSecret: key,
  nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, replicas: 2, resources: {limits: {nvidia.com/gpu: 8}}}}
references: []
readyStatus: {state: Ready, availableReplicas: 2, conditions: [{type: Ready, status: "True", reason: Ready,
  message: "", lastTransitionTime: "2026-01-01T00:00:00Z"}]}
gpus: 16  # 2 replicas x 8
hourly: "110.08"  # 16 x 6.88
scale:
  spec: {image: {repository: example/app, tag: "1"}, authSecret: key,
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, replicas: 3,
    resources: {limits: {nvidia.com/gpu: 8}}}
  gpus: 24  # 3 replicas x 8
  hourly: "165.12"  # 24 x 6.88
variants:
- name: autoscaling
  spec: {image: {repository: example/app, tag: "1"}, authSecret: key,
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, scale: {enabled: true, hpa: {maxReplicas: 4}},
    resources: {limits: {nvidia.com/gpu: 2}}}
  gpus: 8  # 1 to 4, x 2
  leastGPUs: 2
- name: several nodes
  spec: {image: {repository: example/app, tag: "1"}, authSecret: key,
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, multiNode: {parallelism: {pipeline: 2, tensor: 8}}}
  gpus: 16  # 2 pods x 8, from the parallelism
- name: GPUs from the profile
  spec: {image: {repository: example/app, tag: "1"}, authSecret: key,
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, storage: {nimCache: {name: cache, profile: wide}}}
  references: [{apiVersion: apps.nvidia.com/v1alpha1, kind: NIMCache, metadata: {name: cache},
    spec: {source: {ngc: {authSecret: key, modelPuller: "example/app:1"}}, storage: {}},
    status: {profiles: [{name: wide, config: {tp: "4"}}]}}]
  gpus: 4  # 1 replica x tp 4
- name: profile that is not cached
  spec: {image: {repository: example/app, tag: "1"}, authSecret: key,
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, storage: {nimCache: {name: missing, profile: wide}}}
  unknown: true
- name: claim that the operator creates
  spec: {image: {repository: example/app, tag: "1"}, authSecret: key,
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, replicas: 2,
    draResources: [{claimCreationSpec: {devices: [{name: gpu, count: 3}]}}]}
  gpus: 6  # 2 replicas x 3
- name: on Knative
  spec: {image: {repository: example/app, tag: "1"}, authSecret: key,
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, inferencePlatform: kserve, replicas: 1,
    resources: {limits: {nvidia.com/gpu: 1}}}
  unknown: true
