object: {apiVersion: sparkoperator.k8s.io/v1beta2, kind: SparkApplication, metadata: {name: x},
  spec: {driver: {cores: 1},
    executor: {instances: 2, gpu: {name: nvidia.com/gpu, quantity: 2},
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}}}}
references: []
readyStatus: {applicationState: {state: RUNNING}}
finishedStatus: {applicationState: {state: COMPLETED}}
gpus: 4  # 2 executors x 2
hourly: "27.52"  # 4 x 6.88
scale:
  spec: {driver: {cores: 1},
    executor: {instances: 4, gpu: {name: nvidia.com/gpu, quantity: 2},
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}}}
  gpus: 8  # 4 executors x 2
  hourly: "55.04"  # 8 x 6.88
suspend: {spec: {suspend: true}}
variants:
- name: only in sparkConf
  spec: {sparkConf: {spark.executor.instances: "3",
    spark.executor.resource.gpu.amount: "2", spark.executor.resource.gpu.vendor: nvidia.com}, driver: {cores: 1},
    executor: {
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}}}
  gpus: 6  # 3 x 2
- name: in a field and in sparkConf
  spec: {sparkConf: {spark.executor.resource.gpu.amount: "2", spark.executor.resource.gpu.vendor: nvidia.com},
    driver: {cores: 1},
    executor: {gpu: {name: nvidia.com/gpu, quantity: 2},
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}}}
  gpus: 2  # 1 x 2, once
- name: dynamic allocation
  spec: {dynamicAllocation: {enabled: true, minExecutors: 1, maxExecutors: 5}, driver: {cores: 1},
    executor: {gpu: {name: nvidia.com/gpu, quantity: 2},
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}}}
  gpus: 10  # 1 to 5, x 2
  leastGPUs: 2
- name: dynamic allocation without a maximum
  spec: {sparkConf: {spark.dynamicAllocation.enabled: "true"}, driver: {cores: 1},
    executor: {gpu: {name: nvidia.com/gpu, quantity: 2},
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}}}
- name: a template file
  spec: {sparkConf: {spark.kubernetes.executor.podTemplateFile: /pod.yaml}, driver: {cores: 1},
    executor: {
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}}}
