object: {apiVersion: argoproj.io/v1alpha1, kind: Workflow, metadata: {name: x,
  labels: {workflows.argoproj.io/completed: "true"}}, spec: {entrypoint: main, templates: [{name: main,
  steps: [[{name: a, template: train, withItems: [1, 2]}]]}, {name: train,
  nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, container: {image: "example/app:1",
  resources: {limits: {nvidia.com/gpu: 8}}}}]}}
references: []
readyStatus: {phase: Running}
finishedStatus: {phase: Succeeded}  # with the label above, which the controller sets at the end
gpus: 16  # 2 items x 8
hourly: "110.08"  # 16 x 6.88
scale:
  spec: {entrypoint: main, templates: [{name: main, steps: [[{name: a, template: train, withItems: [1, 2, 3]}]]},
    {name: train, nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, container: {image: "example/app:1",
    resources: {limits: {nvidia.com/gpu: 8}}}}]}
  gpus: 24  # 3 items x 8
  hourly: "165.12"  # 24 x 6.88
suspend: {spec: {shutdown: Terminate}}
variants:
- name: one template that suspend does not stop
  spec: {entrypoint: train, suspend: true, templates: [{name: train,
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, container: {image: "example/app:1",
    resources: {limits: {nvidia.com/gpu: 8}}}}]}
  gpus: 8  # 1 x 8
- name: steps in sequence
  spec: {entrypoint: main, templates: [{name: main, steps: [[{name: a, template: train}], [{name: b,
    template: train}]]}, {name: train, nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    container: {image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}}]}
  gpus: 8  # one at a time
- name: nested loops
  spec: {entrypoint: main, templates: [{name: main, dag: {tasks: [{name: a, template: inner,
    withSequence: {count: "2"}}]}}, {name: inner, steps: [[{name: a, template: train}, {name: b, template: train}]]},
    {name: train, nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, container: {image: "example/app:1",
    resources: {limits: {nvidia.com/gpu: 8}}}}]}
  gpus: 32  # 2 x 2 x 8
- name: open loop
  spec: {entrypoint: main, templates: [{name: main, steps: [[{name: a, template: train,
    withParam: "{{workflow.parameters.list}}"}]]}, {name: train,
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, container: {image: "example/app:1",
    resources: {limits: {nvidia.com/gpu: 8}}}}]}
  unknown: true
- name: recursion with parallelism
  spec: {entrypoint: main, parallelism: 3, templates: [{name: main, steps: [[{name: a, template: train}, {name: b,
    template: main}]]}, {name: train, nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    container: {image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}}]}
  gpus: 24  # 3 x 8
- name: from a template
  spec: {workflowTemplateRef: {name: base}}
  references: [{apiVersion: argoproj.io/v1alpha1, kind: WorkflowTemplate, metadata: {name: base},
    spec: {entrypoint: train, templates: [{name: train, nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge},
    container: {image: "example/app:1", resources: {limits: {nvidia.com/gpu: 8}}}}]}}]
  gpus: 8  # 1 x 8
- name: patched pods
  spec: {entrypoint: train, podSpecPatch: "nodeName: other", templates: [{name: train,
    nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}, container: {image: "example/app:1",
    resources: {limits: {nvidia.com/gpu: 8}}}}]}
  unknown: true
- name: resource template
  spec: {entrypoint: main, templates: [{name: main, resource: {action: create, manifest: "kind: Job"}}]}
  unknown: true
