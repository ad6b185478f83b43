# The pods that the objects of common operators ask for. Every count is an upper bound for the state that the spec
# describes; the extra pods of a rollout are not counted. Objects from files have no defaults applied, so the
# expressions supply those of the CRD, the webhook and the operator.
#
# A container that a definition adds has a colon in its name, so it cannot merge with one that the spec declares.

# KubeRay v1.7.0. It does not write a status only to update observedGeneration, so readiness ignores that field.
# The three kinds share the variables after `cluster`, and the sets `head` and `workers`.
- kind: RayCluster.ray.io
  version: v1
  variables:
  - {name: cluster, expression: object.spec}
  - {name: autoscales, expression: 'variables.cluster.?enableInTreeAutoscaling.orValue(false)'}
  - name: collector
    expression: >-
      {'name': 'ray:collector',
      'resources': variables.cluster.?historyServerOptions.?collectorOptions.?resources.orValue({})}
  # The operator keeps replicas within its bounds. The default of maxReplicas, 2147483647, means no limit.
  - name: groups
    expression: >-
      variables.cluster.?workerGroupSpecs.orValue([])
      .filter(g, variables.autoscales || !g.?suspend.orValue(false)).map(g,
      cel.bind(least, g.?minReplicas.orValue(0), cel.bind(most, g.?maxReplicas.orValue(2147483647),
      cel.bind(now, math.greatest(least, math.least(g.?replicas.orValue(0), most)), {
      'pod': g.template.spec,
      'hosts': math.greatest(g.?numOfHosts.orValue(1), 1),
      'least': variables.autoscales ? least : now,
      'most': variables.autoscales && most < 2147483647 ? math.greatest(most, now) : now,
      'open': variables.autoscales && most >= 2147483647}))))
  podSets:
  - name: head
    forEach: 'size(variables.cluster) > 0 ? [variables.cluster.headGroupSpec] : []'
    pod: >-
      [item.template.spec, {'containers': [variables.collector, {'name': 'ray:autoscaler',
      'resources': variables.autoscales ? variables.cluster.?autoscalerOptions.?resources.orValue({}) : {}}]}]
  - name: workers
    forEach: variables.groups
    pod: "[item.pod, {'containers': [variables.collector]}]"
    minCount: item.least * item.hosts
    maxCount: item.most * item.hosts
    unlimited:
    - {when: item.open, message: a worker group autoscales without a limit; set its maxReplicas}
  unknown:
  - when: variables.cluster.?workerGroupSpecs.orValue([]).exists(g, g.?numOfHosts.orValue(1) < 0)
    message: a worker group has a negative numOfHosts; set it to 1 or more
  suspended: object.spec.?suspend.orValue(false)
  notReady:
  - when: object.status.?state.orValue('') != 'ready'
    message: its head and workers are not all ready
  - when: object.status.?readyWorkerReplicas.orValue(0) < object.status.?desiredWorkerReplicas.orValue(0)
    message: some of its workers are not ready
  scaleFields:
  - /spec/workerGroupSpecs/*/replicas
  - /spec/workerGroupSpecs/*/minReplicas
  - /spec/workerGroupSpecs/*/maxReplicas

- kind: RayJob.ray.io
  version: v1
  variables:
  # A cluster that clusterSelector names is a workload of its own, and is counted there.
  - {name: cluster, expression: 'object.spec.?rayClusterSpec.orValue({})'}
  - {name: autoscales, expression: 'variables.cluster.?enableInTreeAutoscaling.orValue(false)'}
  - name: collector
    expression: >-
      {'name': 'ray:collector',
      'resources': variables.cluster.?historyServerOptions.?collectorOptions.?resources.orValue({})}
  # The operator keeps replicas within its bounds. The default of maxReplicas, 2147483647, means no limit.
  - name: groups
    expression: >-
      variables.cluster.?workerGroupSpecs.orValue([])
      .filter(g, variables.autoscales || !g.?suspend.orValue(false)).map(g,
      cel.bind(least, g.?minReplicas.orValue(0), cel.bind(most, g.?maxReplicas.orValue(2147483647),
      cel.bind(now, math.greatest(least, math.least(g.?replicas.orValue(0), most)), {
      'pod': g.template.spec,
      'hosts': math.greatest(g.?numOfHosts.orValue(1), 1),
      'least': variables.autoscales ? least : now,
      'most': variables.autoscales && most < 2147483647 ? math.greatest(most, now) : now,
      'open': variables.autoscales && most >= 2147483647}))))
  - {name: state, expression: "object.status.?jobDeploymentStatus.orValue('')"}
  - {name: mode, expression: "object.spec.?submissionMode.orValue('K8sJobMode')"}
  - {name: linger, expression: 'object.spec.?ttlSecondsAfterFinished.orValue(0)'}
  # By default the cluster outlives the job.
  - name: shutsDown
    expression: >-
      object.spec.?shutdownAfterJobFinishes.orValue(false) && size(object.spec.?clusterSelector.orValue({})) == 0
  podSets:
  - name: head
    forEach: 'size(variables.cluster) > 0 ? [variables.cluster.headGroupSpec] : []'
    pod: >-
      [item.template.spec, {'containers': [variables.collector, {'name': 'ray:autoscaler',
      'resources': variables.autoscales ? variables.cluster.?autoscalerOptions.?resources.orValue({}) : {}}]}]
  - name: workers
    forEach: variables.groups
    pod: "[item.pod, {'containers': [variables.collector]}]"
    minCount: item.least * item.hosts
    maxCount: item.most * item.hosts
    unlimited:
    - {when: item.open, message: a worker group autoscales without a limit; set its maxReplicas}
  # The default submitter has no GPUs and no selector.
  - name: submitter
    forEach: >-
      has(object.spec.submitterPodTemplate) && variables.mode in ['', 'K8sJobMode']
      ? [object.spec.submitterPodTemplate] : []
    pod: item.spec
  unknown:
  - when: variables.cluster.?workerGroupSpecs.orValue([]).exists(g, g.?numOfHosts.orValue(1) < 0)
    message: a worker group has a negative numOfHosts; set it to 1 or more
  # The operator refuses suspend without shutdownAfterJobFinishes, and ignores it in these states.
  suspended: >-
    object.spec.?suspend.orValue(false) && variables.shutsDown
    && !(variables.state in ['Waiting', 'Complete', 'Failed'])
  # The status does not tell when the cluster is gone. A delay of up to ten minutes is disregarded.
  finished: >-
    variables.state in ['Complete', 'Failed'] && (!has(object.spec.rayClusterSpec)
    || variables.shutsDown && !has(object.spec.deletionStrategy) && variables.linger <= 600)
  # Every retry has the whole deadline again. An interactive job can wait for its submission for ever.
  deadline: >-
    variables.shutsDown && !has(object.spec.deletionStrategy) && variables.mode != 'InteractiveMode'
    && object.spec.?activeDeadlineSeconds.orValue(0) > 0
    ? object.spec.activeDeadlineSeconds * (math.greatest(object.spec.?backoffLimit.orValue(0), 0) + 1)
    + math.greatest(variables.linger, 0) : 0
  notReady:
  - when: variables.state in ['Failed', 'ValidationFailed'] || object.status.?jobStatus.orValue('') == 'FAILED'
    message: it has failed
  - {when: "!(variables.state in ['Running', 'Complete'])", message: it is not running yet}

- kind: RayService.ray.io
  version: v1
  variables:
  - {name: cluster, expression: object.spec.rayClusterConfig}
  - {name: autoscales, expression: 'variables.cluster.?enableInTreeAutoscaling.orValue(false)'}
  - name: collector
    expression: >-
      {'name': 'ray:collector',
      'resources': variables.cluster.?historyServerOptions.?collectorOptions.?resources.orValue({})}
  # The operator keeps replicas within its bounds. The default of maxReplicas, 2147483647, means no limit.
  - name: groups
    expression: >-
      variables.cluster.?workerGroupSpecs.orValue([])
      .filter(g, variables.autoscales || !g.?suspend.orValue(false)).map(g,
      cel.bind(least, g.?minReplicas.orValue(0), cel.bind(most, g.?maxReplicas.orValue(2147483647),
      cel.bind(now, math.greatest(least, math.least(g.?replicas.orValue(0), most)), {
      'pod': g.template.spec,
      'hosts': math.greatest(g.?numOfHosts.orValue(1), 1),
      'least': variables.autoscales ? least : now,
      'most': variables.autoscales && most < 2147483647 ? math.greatest(most, now) : now,
      'open': variables.autoscales && most >= 2147483647}))))
  - name: holds
    expression: object.status.?conditions.orValue([]).filter(c, c.status == 'True').map(c, c.type)
  podSets:
  - name: head
    forEach: 'size(variables.cluster) > 0 ? [variables.cluster.headGroupSpec] : []'
    pod: >-
      [item.template.spec, {'containers': [variables.collector, {'name': 'ray:autoscaler',
      'resources': variables.autoscales ? variables.cluster.?autoscalerOptions.?resources.orValue({}) : {}}]}]
  - name: workers
    forEach: variables.groups
    pod: "[item.pod, {'containers': [variables.collector]}]"
    minCount: item.least * item.hosts
    maxCount: item.most * item.hosts
    unlimited:
    - {when: item.open, message: a worker group autoscales without a limit; set its maxReplicas}
  unknown:
  - when: variables.cluster.?workerGroupSpecs.orValue([]).exists(g, g.?numOfHosts.orValue(1) < 0)
    message: a worker group has a negative numOfHosts; set it to 1 or more
  # rayClusterConfig.suspend is not passed on to a cluster that exists.
  suspended: object.spec.?suspend.orValue(false)
  notReady:
  - when: "!('Ready' in variables.holds) && object.status.?serviceStatus.orValue('') != 'Running'"
    message: it does not serve requests yet
  - {when: "'UpgradeInProgress' in variables.holds", message: its new cluster has not taken over yet}
  scaleFields:
  - /spec/rayClusterConfig/workerGroupSpecs/*/replicas
  - /spec/rayClusterConfig/workerGroupSpecs/*/minReplicas
  - /spec/rayClusterConfig/workerGroupSpecs/*/maxReplicas

# KServe v0.20.0.
- kind: InferenceService.serving.kserve.io
  version: v1beta1
  # The status names a runtime that KServe has selected itself.
  references: >-
    [object.spec.predictor.?model.?runtime.orValue(''), object.status.?servingRuntimeName.orValue(''),
    object.status.?clusterServingRuntimeName.orValue('')].filter(name, name != '').map(name,
    ['ServingRuntime', 'ClusterServingRuntime'].map(kind,
    {'apiVersion': 'serving.kserve.io/v1alpha1', 'kind': kind, 'name': name})).flatten()
  variables:
  - {name: predictor, expression: object.spec.predictor}
  # The webhook rewrites the fields that are named after a framework to `model`. Custom containers have neither.
  - name: models
    expression: >-
      ['model', 'sklearn', 'xgboost', 'tensorflow', 'pytorch', 'triton', 'onnx', 'huggingface', 'pmml', 'lightgbm',
      'paddle'].filter(key, key in variables.predictor).map(key, variables.predictor[key])
  - name: modelResources
    expression: 'variables.models[?0].?resources.orValue({})'
  # A runtime of the namespace comes first. The one in the status only holds while it supports the model's format.
  - name: runtimes
    expression: >-
      cel.bind(named, variables.predictor.?model.?runtime.orValue(''),
      (named != '' ? ['ServingRuntime/' + named, 'ClusterServingRuntime/' + named]
      : ['ServingRuntime/' + object.status.?servingRuntimeName.orValue(''),
      'ClusterServingRuntime/' + object.status.?clusterServingRuntimeName.orValue('')])
      .filter(key, key in references).map(key, references[key].spec)
      .filter(runtime, named != '' || runtime.?supportedModelFormats.orValue([]).exists(format,
      format.name == variables.predictor.?model.?modelFormat.?name.orValue(''))))
  - {name: runtime, expression: 'variables.runtimes[?0].orValue({})'}
  # The mode in the status wins. Without either, KServe's own default is Knative.
  - name: mode
    expression: >-
      object.status.?deploymentMode.orValue(
      object.metadata.annotations[?'serving.kserve.io/deploymentMode'].orValue('Knative'))
  - {name: standard, expression: "variables.mode in ['Standard', 'RawDeployment']"}
  # With a workerSpec, KServe sets the GPUs of the head and the workers from the sizes, whatever their limits say.
  - {name: multiNode, expression: has(variables.predictor.workerSpec)}
  - name: sizes
    expression: >-
      ['tensorParallelSize', 'pipelineParallelSize'].map(key,
      variables.predictor.workerSpec[?key].orValue(variables.runtime.?workerSpec[?key].orValue(1)))
  # The resources of the head's and of the worker's container, the service's before the runtime's.
  - name: nodeResources
    expression: >-
      [[variables.modelResources] + variables.runtime.?containers.orValue([])
      .filter(c, c.name == 'kserve-container').map(c, c.?resources.orValue({})),
      (variables.predictor.workerSpec.?containers.orValue([]) + variables.runtime.?workerSpec.?containers.orValue([])
      .filter(c, c.name == 'worker-container')).map(c, c.?resources.orValue({}))]
  - name: requested
    expression: >-
      variables.nodeResources.map(layers, layers.filter(r, r.?requests[?'nvidia.com/gpu'].hasValue())
      .map(r, quantity(string(r.requests['nvidia.com/gpu'])).asInteger())[?0].orValue(0))
  # The GPUs of the head, the number of workers, and the GPUs of each worker.
  - name: layout
    expression: >-
      cel.bind(total, variables.sizes[0] * variables.sizes[1],
      cel.bind(head, variables.requested[0], cel.bind(worker, variables.requested[1],
      variables.runtime.?annotations[?'multinode/executor-backend'].orValue('') == 'mp'
      ? [variables.sizes[0], variables.sizes[1] - 1, variables.sizes[0]]
      : worker <= 0 ? [math.greatest(head, 1), math.greatest(total - math.greatest(head, 1), 0), 1]
      : worker >= total || head >= total ? [total, 0, worker]
      : cel.bind(workers, (total - 1) / worker, [head > 0 ? head : total - workers * worker, workers, worker]))))
  - name: assigned
    expression: >-
      [variables.layout[0], variables.layout[2]].map(gpus,
      {'limits': {'nvidia.com/gpu': gpus}, 'requests': {'nvidia.com/gpu': gpus}})
  # Annotations are in the order of precedence.
  - name: components
    expression: >-
      ['predictor', 'transformer', 'explainer'].filter(key, key in object.spec).map(key, {
      'name': key,
      'spec': object.spec[key],
      'least': object.spec[key].?minReplicas.orValue(1),
      'annotations': [object.spec[key].?annotations.orValue({}), object.metadata.annotations,
      key == 'predictor' ? variables.runtime.?annotations.orValue({}) : {}]})
  # The pod webhook turns this annotation into a node selector.
  - name: accelerators
    expression: >-
      variables.components.transformMapEntry(i, component, {component.name: component.annotations
      .filter(a, 'serving.kserve.io/gke-accelerator' in a).map(a,
      {'nodeSelector': {'cloud.google.com/gke-accelerator': a['serving.kserve.io/gke-accelerator']}})[?0].orValue({})})
  - name: holds
    expression: object.status.?conditions.orValue([]).filter(c, c.status == 'True').map(c, c.type)
  podSets:
  - name: components
    forEach: variables.components
    # KServe names a container that has no name; the name only matters here to keep the containers apart.
    pod: >-
      cel.bind(isModel, item.name == 'predictor' && size(variables.models) > 0, [
      isModel ? variables.runtime : {},
      item.spec.transformMap(key, value, key != 'containers', value),
      {'containers': item.spec.?containers.orValue([]).transformList(i, c,
      {'name': c.?name.orValue('') != '' ? c.name : 'kserve:' + string(i), 'resources': c.?resources.orValue({})})},
      {'containers': isModel ? [{'name': 'kserve-container', 'resources': variables.modelResources}] : []},
      {'containers': has(item.spec.art) ? [{'name': 'kserve:art', 'resources': item.spec.art.?resources.orValue({})}]
      : []},
      {'containers': item.name == 'predictor' && variables.multiNode
      ? [{'name': 'kserve-container', 'resources': variables.assigned[0]}] : []},
      variables.accelerators[item.name]])
    minCount: item.least
    # Outside Knative, a missing maxReplicas is raised to minReplicas, and an HPA keeps at least one pod.
    maxCount: >-
      ([1, item.least, item.spec.?maxReplicas.orValue(0)] + item.annotations.map(a,
      ['autoscaling.knative.dev/initial-scale', 'autoscaling.knative.dev/initialScale']
      .map(key, int(a[?key].orValue('0')))).flatten()).max()
    unlimited:
    - when: '!variables.standard && item.spec.?maxReplicas.orValue(0) <= 0'
      message: Knative scales it without a limit; set maxReplicas in the predictor, transformer and explainer
    - when: item.annotations.exists(a, a[?'serving.kserve.io/autoscalerClass'].orValue('') == 'external')
      message: an external autoscaler sets its size; use the autoscaler class hpa, keda or none
  - name: workers
    forEach: 'variables.multiNode ? [variables.predictor.workerSpec] : []'
    pod: >-
      [variables.runtime.?workerSpec.orValue({}),
      item.transformMap(key, value, key != 'containers', value),
      {'containers': [{'name': 'worker-container', 'resources': item.?containers[?0].?resources.orValue({})}]},
      {'containers': [{'name': 'worker-container', 'resources': variables.assigned[1]}]},
      variables.accelerators.predictor]
    maxCount: variables.layout[1]
  unknown:
  - when: variables.mode == 'ModelMesh'
    message: ModelMesh serves it from shared pods; use the deployment mode Standard or Knative
  - when: >-
      size(variables.models) > 0 && size(variables.runtimes) == 0 && !variables.multiNode
      && !['limits', 'requests'].exists(key, variables.modelResources[?key].orValue({}).exists(name,
      name.matches('/(gpu|gaudi|mig-)')))
    message: >-
      its serving runtime is not known and may ask for GPUs; name an existing one in spec.predictor.model.runtime, or
      set nvidia.com/gpu in the model's limits, to 0 if it needs none
  - when: >-
      variables.multiNode && size(variables.runtimes) == 0 && !(has(variables.predictor.workerSpec.tensorParallelSize)
      && has(variables.predictor.workerSpec.pipelineParallelSize))
    message: >-
      its serving runtime is not known and decides its size; name an existing one in spec.predictor.model.runtime, or
      set tensorParallelSize and pipelineParallelSize in spec.predictor.workerSpec
  - when: >-
      variables.multiNode && (variables.components[0].annotations.exists(a, 'serving.kserve.io/gpu-resource-types' in a)
      || variables.nodeResources.flatten().exists(r, ['limits', 'requests'].exists(key,
      r[?key].orValue({}).exists(name, name.matches('^(amd.com|intel.com|habana.ai)/')))))
    message: it spreads devices other than nvidia.com/gpu over several nodes; a person has to work out their number
  - when: variables.components.exists(c, c.spec.?canaryTrafficPercent.orValue(100) < 100)
    message: its previous revision keeps running and is not in the spec; remove canaryTrafficPercent
  - when: size(object.spec.?canary.orValue([])) > 0
    message: its canaries run pods of their own; remove spec.canary
  suspended: object.metadata.annotations[?'serving.kserve.io/stop'].orValue('').lowerAscii() == 'true'
  notReady:
  - when: has(object.status.observedGeneration) && object.status.observedGeneration < object.metadata.generation
    message: its controller has not seen the change yet
  - {when: "!('Ready' in variables.holds)", message: it does not serve requests yet}
  scaleFields:
  - /spec/predictor/minReplicas
  - /spec/predictor/maxReplicas
  - /spec/transformer/minReplicas
  - /spec/transformer/maxReplicas
  - /spec/explainer/minReplicas
  - /spec/explainer/maxReplicas

# KServe v0.20.0. The presets that it installs ask for no GPUs and select no nodes.
- kind: LLMInferenceService.serving.kserve.io
  version: v1alpha2
  # A config of the namespace that has the name of a preset replaces the preset.
  references: >-
    (object.spec.?baseRefs.orValue([]).map(ref, ref.name)
    + ['template', 'worker-data-parallel', 'worker-pipeline-parallel'].map(name,
    ['', 'decode-', 'prefill-'].map(role, 'kserve-config-llm-' + role + name)).flatten()
    + ['scheduler', 'scheduler-latency-predictor', 'router-route', 'tracing'].map(name, 'kserve-config-llm-' + name))
    .map(name, {'apiVersion': 'serving.kserve.io/v1alpha2', 'kind': 'LLMInferenceServiceConfig', 'name': name})
  variables:
  - name: bases
    expression: object.spec.?baseRefs.orValue([]).map(ref, 'LLMInferenceServiceConfig/' + ref.name)
  # Later layers override earlier ones.
  - name: layers
    expression: variables.bases.map(key, references[key].?spec.orValue({})) + [object.spec]
  - name: roles
    expression: >-
      [variables.layers, variables.layers.filter(l, has(l.prefill)).map(l, l.prefill),
      variables.layers.filter(l, l.?router.?scheduler.?template.hasValue() || l.?router.?scheduler.?replicas.hasValue())
      .map(l, l.router.scheduler)].filter(layers, size(layers) > 0).map(layers, {
      'leader': layers.filter(l, has(l.template)).map(l, l.template),
      'worker': layers.filter(l, has(l.worker)).map(l, l.worker),
      'replicas': layers.filter(l, has(l.replicas)).map(l, l.replicas),
      'scaling': layers.filter(l, has(l.scaling)).map(l, l.scaling),
      'parallelism': ['data', 'dataLocal', 'pipeline'].transformMapEntry(i, key, {key: cel.bind(values,
      [0] + layers.filter(l, l.?parallelism[?key].hasValue()).map(l, l.parallelism[key]), values[size(values) - 1])})})
  # With a worker, each replica is a group of pods. Tensor parallelism stays within a pod.
  - name: groups
    expression: >-
      variables.roles.map(role, cel.bind(p, role.parallelism,
      cel.bind(replicas, size(role.replicas) > 0 ? role.replicas[size(role.replicas) - 1] : 1, {
      'leader': size(role.leader) > 0 ? role.leader : role.worker,
      'worker': role.worker,
      'least': ([replicas] + role.scaling.map(s, s.?minReplicas.orValue(1))).min(),
      'most': ([replicas] + role.scaling.map(s, s.?maxReplicas.orValue(0))
      + role.scaling.map(s, s.?wva.?keda.?fallback.?replicas.orValue(0))).max(),
      'workers': math.greatest(1,
      p.data > 0 || p.dataLocal > 0 ? p.data / math.greatest(p.dataLocal, 1) : p.pipeline) - 1})))
  - name: holds
    expression: object.status.?conditions.orValue([]).filter(c, c.status == 'True').map(c, c.type)
  podSets:
  - name: leaders
    forEach: variables.groups.filter(group, size(group.leader) > 0)
    pod: item.leader
    minCount: item.least
    maxCount: item.most
  - name: workers
    forEach: variables.groups.filter(group, size(group.worker) > 0)
    pod: item.worker
    minCount: item.least * item.workers
    maxCount: item.most * item.workers
  unknown:
  - when: variables.bases.exists(key, !(key in references))
    message: a config in spec.baseRefs is not in its namespace; copy the config there, or its fields into the spec
  - when: references.exists(key, !(key in variables.bases))
    message: a config in its namespace replaces a preset of KServe; list that config in spec.baseRefs
  - when: >-
      (variables.layers.map(l, l.?annotations.orValue({})) + [object.metadata.annotations])
      .exists(a, a.exists(key, key.startsWith('serving.kserve.io/exp-dra-')))
    message: its annotations ask for devices; ask for them in the resources of its containers
  # KServe renders the merged spec as one Go template over its JSON text, so any string can add fields.
  - when: >-
      variables.layers.exists(l, l.?model.?name.orValue('').matches('["\\\\]')
      || '%s'.format([l]).replace('{{ .Spec.Model.Name }}', '')
      .replace('{{ ChildName .ObjectMeta.Name `-epp-service` }}', '').contains('{{'))
    message: it has a Go template, or a quote in the model's name, which can change its pods; write plain values
  suspended: object.metadata.annotations[?'serving.kserve.io/stop'].orValue('').lowerAscii() == 'true'
  notReady:
  - when: has(object.status.observedGeneration) && object.status.observedGeneration < object.metadata.generation
    message: its controller has not seen the change yet
  - {when: "!('Ready' in variables.holds)", message: it does not serve requests yet}
  scaleFields:
  - /spec/replicas
  - /spec/scaling/minReplicas
  - /spec/scaling/maxReplicas
  - /spec/prefill/replicas
  - /spec/prefill/scaling/minReplicas
  - /spec/prefill/scaling/maxReplicas

# LeaderWorkerSet v0.10.0.
- kind: LeaderWorkerSet.leaderworkerset.x-k8s.io
  version: v1
  variables:
  - {name: group, expression: object.spec.leaderWorkerTemplate}
  - {name: replicas, expression: 'object.spec.?replicas.orValue(1)'}
  - name: holds
    expression: object.status.?conditions.orValue([]).filter(c, c.status == 'True').map(c, c.type)
  replicas: variables.replicas
  podSets:
  - name: leaders
    pod: variables.group.?leaderTemplate.orValue(variables.group.workerTemplate).spec
  # The size includes the leader.
  - name: workers
    pod: variables.group.workerTemplate.spec
    maxCount: math.greatest(variables.group.?size.orValue(1) - 1, 0)
  notReady:
  - when: has(object.status.observedGeneration) && object.status.observedGeneration < object.metadata.generation
    message: its controller has not seen the change yet
  - when: size(object.status) == 0 || object.status.?readyReplicas.orValue(0) < variables.replicas
    message: some of its groups are not ready
  - {when: "'UpdateInProgress' in variables.holds", message: some of its groups are not updated yet}
  scaleFields: [/spec/replicas]

# JobSet v0.12.0. Jobs that wait for each other are counted as if they ran together.
- kind: JobSet.jobset.x-k8s.io
  version: v1alpha2
  variables:
  - name: holds
    expression: object.status.?conditions.orValue([]).filter(c, c.status == 'True').map(c, c.type)
  podSets:
  - name: jobs
    forEach: object.spec.?replicatedJobs.orValue([])
    pod: item.template.spec.template.spec
    # Go clients drop `replicas: 0`, and the CRD then defaults it to 1.
    maxCount: >-
      cel.bind(parallelism, item.template.spec.?parallelism.orValue(1), math.greatest(item.?replicas.orValue(1), 1)
      * math.least(parallelism, item.template.spec.?completions.orValue(parallelism)))
  suspended: object.spec.?suspend.orValue(false)
  finished: "'Completed' in variables.holds || 'Failed' in variables.holds"
  notReady:
  - {when: "'Failed' in variables.holds", message: it has failed}
  - when: >-
      !('Completed' in variables.holds)
      && !object.status.?replicatedJobsStatus.orValue([]).exists(job, job.?ready.orValue(0) > 0)
    message: none of its jobs is ready

# Kubeflow Trainer v2.3.0, and the fields for overrides that v2.0 and v2.1 have instead of runtimePatches.
- kind: TrainJob.trainer.kubeflow.org
  version: v1alpha1
  references: >-
    [object.spec.runtimeRef.?kind.orValue('ClusterTrainingRuntime')]
    .filter(kind, kind in ['ClusterTrainingRuntime', 'TrainingRuntime'])
    .map(kind, {'apiVersion': 'trainer.kubeflow.org/v1alpha1', 'kind': kind, 'name': object.spec.runtimeRef.name})
  variables:
  - name: key
    expression: object.spec.runtimeRef.?kind.orValue('ClusterTrainingRuntime') + '/' + object.spec.runtimeRef.name
  - {name: runtime, expression: 'references[variables.key].spec'}
  - {name: trainer, expression: 'object.spec.?trainer.orValue({})'}
  - {name: mpi, expression: 'variables.runtime.?mlPolicy.?mpi.hasValue()'}
  - {name: launcherIsNode, expression: 'variables.runtime.?mlPolicy.?mpi.?runLauncherAsNode.orValue(false)'}
  - name: jobs
    expression: >-
      variables.runtime.template.spec.replicatedJobs.map(job, {
      'name': job.name,
      'replicas': math.greatest(job.?replicas.orValue(1), 1),
      'spec': job.template.spec,
      'trains':
      job.template.?metadata.?labels[?'trainer.kubeflow.org/trainjob-ancestor-step'].orValue('') == 'trainer'})
  - name: patches
    expression: >-
      (object.spec.?podSpecOverrides.orValue([]).map(o, o.targetJobs.map(job, {'job': job.name, 'pod': o}))
      + object.spec.?podTemplateOverrides.orValue([]).map(o,
      o.targetJobs.map(job, {'job': job.name, 'pod': o.?spec.orValue({})}))
      + object.spec.?runtimePatches.orValue([]).map(p,
      p.?trainingRuntimeSpec.?template.?spec.?replicatedJobs.orValue([]).map(job,
      {'job': job.name, 'pod': job.?template.?spec.?template.?spec.orValue({})}))).flatten()
  - name: holds
    expression: object.status.?conditions.orValue([]).filter(c, c.status == 'True').map(c, c.type)
  podSets:
  - name: jobs
    forEach: variables.jobs
    # A patch cannot change resources. Releases differ on whether resourcesPerNode applies without an mlPolicy, so it
    # is then added to the runtime's resources.
    pod: >-
      [item.spec.template.spec]
      + variables.patches.filter(p, p.job == item.name).map(p,
      p.pod.transformMap(key, value, key in ['nodeSelector', 'affinity'], value))
      + (has(variables.trainer.resourcesPerNode) && (item.trains || variables.launcherIsNode && item.name == 'node')
      ? [{'containers': [{'name': has(variables.runtime.mlPolicy) ? 'node' : 'trainer:node',
      'resources': variables.trainer.resourcesPerNode}]}] : [])
    # With MPI, numNodes sizes the job `node`, and includes a launcher that is a node.
    maxCount: >-
      (item.trains ? 1 : item.replicas) * (
      has(variables.trainer.numNodes) && (variables.mpi ? item.name == 'node' : item.trains)
      ? (variables.launcherIsNode ? math.greatest(variables.trainer.numNodes - 1, 1) : variables.trainer.numNodes)
      : item.trains && has(variables.runtime.mlPolicy) ? variables.runtime.mlPolicy.?numNodes.orValue(1)
      : item.spec.?parallelism.orValue(1))
  unknown:
  - when: >-
      object.spec.runtimeRef.?apiGroup.orValue('trainer.kubeflow.org') != 'trainer.kubeflow.org'
      || !(variables.key in references)
    message: its training runtime is not known; name an existing one in spec.runtimeRef
  suspended: object.spec.?suspend.orValue(false)
  finished: "'Complete' in variables.holds || 'Failed' in variables.holds"
  deadline: object.spec.?activeDeadlineSeconds.orValue(0)
  notReady:
  - {when: "'Failed' in variables.holds", message: it has failed}
  - when: >-
      !('Complete' in variables.holds) && !object.status.?jobsStatus.orValue([]).exists(job, job.?ready.orValue(0) > 0)
    message: none of its jobs is ready
  scaleFields: [/spec/trainer/numNodes]

# Kubeflow Training Operator v1.9.3.
- kind: PyTorchJob.kubeflow.org
  version: v1
  variables:
  # The operator accepts the names of the roles in any case. An HPA sizes the workers of an elastic job.
  - name: roles
    expression: >-
      object.spec.pytorchReplicaSpecs.transformList(name, role, {
      'pod': role.template.spec,
      'counts': [role.?replicas.orValue(1)] + (name.lowerAscii() != 'worker' ? [] : ['minReplicas', 'maxReplicas']
      .filter(key, object.spec.?elasticPolicy[?key].hasValue()).map(key, object.spec.elasticPolicy[key]))})
  - name: holds
    expression: object.status.?conditions.orValue([]).filter(c, c.status == 'True').map(c, c.type)
  podSets:
  - {name: replicas, forEach: variables.roles, pod: item.pod, minCount: item.counts.min(), maxCount: item.counts.max()}
  suspended: object.spec.?runPolicy.?suspend.orValue(false)
  # The job ends with its master, and by default the operator leaves the other pods running.
  finished: >-
    ('Succeeded' in variables.holds || 'Failed' in variables.holds)
    && (object.spec.?runPolicy.?cleanPodPolicy.orValue('None') in ['All', 'Running']
    || variables.roles.map(role, role.counts.max()).sum() <= 1)
  # For the same reason, pods could outlive the deadline of a job that ends before it.
  deadline: >-
    object.spec.?runPolicy.?cleanPodPolicy.orValue('None') in ['All', 'Running']
    || variables.roles.map(role, role.counts.max()).sum() <= 1
    ? object.spec.?runPolicy.?activeDeadlineSeconds.orValue(0) : 0
  notReady:
  - {when: "'Failed' in variables.holds", message: it has failed}
  - {when: "!('Running' in variables.holds || 'Succeeded' in variables.holds)", message: it is not running yet}
  scaleFields:
  - /spec/pytorchReplicaSpecs/Worker/replicas
  - /spec/elasticPolicy/minReplicas
  - /spec/elasticPolicy/maxReplicas

# Kubeflow v1.10.0.
- kind: Notebook.kubeflow.org
  version: v1
  podSets:
  - {name: notebook, pod: object.spec.template.spec}
  # Any value stops it, also "false".
  suspended: "'kubeflow-resource-stopped' in object.metadata.annotations"
  notReady:
  - {when: 'object.status.?readyReplicas.orValue(0) < 1', message: its pod is not ready}

# NVIDIA NIM Operator v3.1.2.
- kind: NIMService.apps.nvidia.com
  version: v1alpha1
  references: >-
    [object.spec.?storage.?nimCache.orValue({})]
    .filter(cache, cache.?name.orValue('') != '' && cache.?profile.orValue('') != '')
    .map(cache, {'apiVersion': 'apps.nvidia.com/v1alpha1', 'kind': 'NIMCache', 'name': cache.name})
  variables:
  - {name: claims, expression: 'object.spec.?draResources.orValue([])'}
  - name: devices
    expression: variables.claims.map(claim, claim.?claimCreationSpec.?devices.orValue([])).flatten()
  # Without claims and without nvidia.com/gpu, the operator adds as many GPUs as the tensor parallelism needs.
  - name: automatic
    expression: >-
      size(variables.claims) == 0
      && !['limits', 'requests'].exists(key, object.spec.?resources[?key][?'nvidia.com/gpu'].hasValue())
  - {name: profile, expression: "object.spec.?storage.?nimCache.?profile.orValue('')"}
  - name: profiles
    expression: >-
      references[?('NIMCache/' + object.spec.?storage.?nimCache.?name.orValue(''))].?status.?profiles.orValue([])
      .filter(p, p.?name.orValue('') == variables.profile).map(p, p.?config.orValue({}))
  - name: addedGPUs
    expression: >-
      !variables.automatic ? ([0] + variables.devices.map(d, math.greatest(d.?count.orValue(1), 1))).sum()
      : has(object.spec.multiNode) ? math.greatest(object.spec.multiNode.?parallelism.?tensor.orValue(1), 1)
      : ([1] + variables.profiles.map(p, int(p.?tensorParallelism.orValue(p.?tp.orValue('1'))))).max()
  - {name: scales, expression: 'object.spec.?scale.?enabled.orValue(false)'}
  - name: least
    expression: >-
      variables.scales ? object.spec.scale.?hpa.?minReplicas.orValue(1) : object.spec.?replicas.orValue(1)
  - {name: groupSize, expression: 'math.greatest(object.spec.?multiNode.?parallelism.?pipeline.orValue(1), 1)'}
  - {name: kserve, expression: "object.spec.?inferencePlatform.orValue('standalone') == 'kserve'"}
  - {name: annotations, expression: 'object.spec.?annotations.orValue({})'}
  podSets:
  - name: servers
    pod: >-
      {'nodeSelector': object.spec.?nodeSelector.orValue({}),
      'affinity': object.spec.?affinity.orValue({}),
      'resourceClaims': variables.claims.transformList(i, claim, !has(claim.claimCreationSpec),
      cel.bind(key, has(claim.resourceClaimName) ? 'resourceClaimName' : 'resourceClaimTemplateName',
      {'name': 'claim-' + string(i), key: claim[key]})),
      'containers': [{'name': 'nim:server', 'resources': object.spec.?resources.orValue({})}]
      + (variables.addedGPUs > 0
      ? [{'name': 'nim:gpus', 'resources': {'limits': {'nvidia.com/gpu': variables.addedGPUs}}}] : [])}
    minCount: variables.least * variables.groupSize
    # KServe keeps at least one pod.
    maxCount: >-
      variables.groupSize * [variables.least, variables.kserve ? 1 : 0,
      variables.scales ? object.spec.scale.hpa.maxReplicas : 0].max()
    unlimited:
    # The operator passes the number of replicas to KServe in the Standard mode only.
    - when: >-
        variables.kserve
        && !(variables.annotations[?'serving.kserve.io/deploymentMode'].orValue('') in ['Standard', 'RawDeployment'])
      message: >-
        Knative may scale it without a limit; set serving.kserve.io/deploymentMode to Standard in spec.annotations
    - when: variables.kserve && variables.annotations[?'serving.kserve.io/autoscalerClass'].orValue('') == 'external'
      message: an external autoscaler sets its size; use spec.scale
  unknown:
  - when: variables.automatic && !has(object.spec.multiNode) && variables.profile != '' && size(variables.profiles) == 0
    message: its profile decides its GPUs and is not in the NIMCache; set nvidia.com/gpu in spec.resources.limits
  - when: variables.devices.exists(d, d.?deviceClassName.orValue('gpu.nvidia.com') != 'gpu.nvidia.com')
    message: it claims devices of a class other than gpu.nvidia.com; ask for them in spec.resources.limits
  - when: variables.kserve && 'serving.kserve.io/gke-accelerator' in variables.annotations
    message: an annotation selects its nodes; use spec.nodeSelector
  notReady:
  - when: has(object.status.observedGeneration) && object.status.observedGeneration < object.metadata.generation
    message: its controller has not seen the change yet
  - {when: "object.status.?state.orValue('') == 'Failed'", message: it has failed}
  - {when: "object.status.?state.orValue('') != 'Ready'", message: it does not serve requests yet}
  scaleFields: [/spec/replicas, /spec/scale/hpa/minReplicas, /spec/scale/hpa/maxReplicas]

# Argo Workflows v4.1.2. Each template is counted at its widest, and different templates as if they ran together.
# A count of 1000000 stands for "no limit".
- kind: Workflow.argoproj.io
  version: v1alpha1
  references: >-
    (has(object.spec.workflowTemplateRef) ? [object.spec.workflowTemplateRef] : []).map(ref,
    {'apiVersion': 'argoproj.io/v1alpha1', 'name': ref.name,
    'kind': ref.?clusterScope.orValue(false) ? 'ClusterWorkflowTemplate' : 'WorkflowTemplate'})
  variables:
  - {name: bases, expression: 'references.map(key, references[key].spec)'}
  # Once it has started, a workflow from a template runs the copy in its status.
  - name: stored
    expression: has(object.spec.workflowTemplateRef) && has(object.status.storedWorkflowTemplateSpec)
  - name: spec
    expression: >-
      variables.stored ? object.status.storedWorkflowTemplateSpec : size(variables.bases) == 0 ? object.spec
      : dyn((object.spec.map(key, key) + variables.bases[0].filter(key, !(key in object.spec)))
      .transformMapEntry(i, key, {key: key in object.spec ? object.spec[key] : variables.bases[0][key]}))
  - name: templates
    expression: 'variables.spec.?templates.orValue([]).transformMapEntry(i, t, {t.name: t})'
  # Steps and tasks. Those of one stage run together; the workflow itself is the caller ''.
  - name: steps
    expression: >-
      [{'caller': '', 'stage': 0, 'step': {'template': variables.spec.?entrypoint.orValue(''),
      'onExit': variables.spec.?onExit.orValue(''), 'hooks': variables.spec.?hooks.orValue({})}}]
      + variables.templates.transformList(name, t, (t.?steps.orValue([]) + [t.?dag.?tasks.orValue([])])
      .transformList(stage, steps, steps.map(step, {'caller': name, 'stage': stage, 'step': step})).flatten()).flatten()
  # Hooks and daemons can outlast their stage; they have the stage -1.
  - name: calls
    expression: >-
      variables.steps.map(s, cel.bind(times,
      has(s.step.withParam) ? 1000000
      : size(s.step.?withItems.orValue([])) > 0 ? size(s.step.withItems)
      : !has(s.step.withSequence) ? 1
      : s.step.withSequence.exists(key, key != 'format' && !string(s.step.withSequence[key]).matches('^[0-9]{1,6}$'))
      ? 1000000
      : cel.bind(span, int(s.step.withSequence.?end.orValue(0)) - int(s.step.withSequence.?start.orValue(0)),
      [int(s.step.withSequence.?count.orValue(0)), has(s.step.withSequence.end) ? span + 1 : 0,
      has(s.step.withSequence.end) ? 1 - span : 0].max()),
      ([s.step] + s.step.?hooks.orValue({}).transformList(event, hook, hook)
      + (s.step.?onExit.orValue('') != '' ? [{'template': s.step.onExit}] : [])).transformList(i, call,
      cel.bind(callee, has(call.templateRef) || has(call.inline) ? '' : call.?template.orValue(''),
      {'caller': s.caller, 'callee': callee, 'times': times,
      'stage': i > 0 || variables.templates[?callee].?daemon.orValue(false) ? -1 : s.stage})))).flatten()
  # For each template: who calls it, and how many of it one run of that caller has at a time.
  - name: callers
    expression: >-
      variables.templates.transformMap(name, t, cel.bind(all, variables.calls.filter(c, c.callee == name),
      ([''] + variables.templates.map(key, key)).filter(caller, all.exists(c, c.caller == caller)).map(caller,
      cel.bind(calls, all.filter(c, c.caller == caller), {'name': caller, 'width': math.least(1000000,
      calls.map(c, calls.map(d, d.stage == c.stage || d.stage == -1 ? d.times : 0).sum()).max())}))))
  # How many of each template run at a time. Each round follows the calls one level further.
  - name: runs1
    expression: >-
      variables.callers.transformMap(name, callers, ([0] + callers.filter(c, c.name == '').map(c, c.width)).sum())
  - name: runs2
    expression: >-
      variables.callers.transformMap(name, callers, math.least(1000000,
      ([0] + callers.map(c, c.width * variables.runs1[?c.name].orValue(1))).sum()))
  - name: runs3
    expression: >-
      variables.callers.transformMap(name, callers, math.least(1000000,
      ([0] + callers.map(c, c.width * variables.runs2[?c.name].orValue(1))).sum()))
  - name: runs4
    expression: >-
      variables.callers.transformMap(name, callers, math.least(1000000,
      ([0] + callers.map(c, c.width * variables.runs3[?c.name].orValue(1))).sum()))
  - name: runs5
    expression: >-
      variables.callers.transformMap(name, callers, math.least(1000000,
      ([0] + callers.map(c, c.width * variables.runs4[?c.name].orValue(1))).sum()))
  - name: runs6
    expression: >-
      variables.callers.transformMap(name, callers, math.least(1000000,
      ([0] + callers.map(c, c.width * variables.runs5[?c.name].orValue(1))).sum()))
  # spec.parallelism limits the pods of the whole workflow, except for daemons in older releases.
  - name: pods
    expression: >-
      variables.templates.transformList(name, t, !['steps', 'dag', 'suspend', 'http'].exists(key, key in t)
      || ['container', 'script', 'containerSet'].exists(key, key in t),
      variables.callers[name].map(caller, cel.bind(count, variables.runs6 != variables.runs5 ? 1000000
      : caller.width * (caller.name == '' ? 1 : variables.runs6[caller.name]), {
      'template': t,
      'scopes': [t, variables.templates[?caller.name].orValue({}), variables.spec],
      'count': variables.spec.?parallelism.orValue(0) > 0 && !t.?daemon.orValue(false)
      ? math.least(count, variables.spec.parallelism) : count}))).flatten()
  # The selector and the affinity are those of the template, else of its caller, else of the workflow.
  - name: specs
    expression: >-
      variables.pods.map(p, {'count': p.count, 'name': p.template.name, 'pod': {
      'nodeSelector': p.scopes.map(s, s.?nodeSelector.orValue({})).filter(s, size(s) > 0)[?0].orValue({}),
      'affinity': p.scopes.filter(s, has(s.affinity))[?0].?affinity.orValue({}),
      'resources': p.template.?podResources.orValue(variables.spec.?podResources.orValue({})),
      'resourceClaims': p.scopes.map(s, s.?resourceClaims.orValue([])).flatten(),
      'initContainers': p.template.?initContainers.orValue([]).map(c,
      c.transformMap(key, value, key in ['name', 'resources', 'restartPolicy'], value)),
      'containers': (['container', 'script'].filter(key, key in p.template).map(key, p.template[key])
      + p.template.?containerSet.?containers.orValue([]) + p.template.?sidecars.orValue([]))
      .transformList(i, c, {'name': 'argo:' + string(i), 'resources': c.?resources.orValue({})})}})
  - {name: phase, expression: "object.status.?phase.orValue('')"}
  podSets:
  - name: templates
    forEach: variables.specs
    pod: item.pod
    minCount: "item.name == variables.spec.entrypoint ? 1 : 0"
    maxCount: 'item.count < 1000000 ? item.count : 1'
    unlimited:
    - when: item.count >= 1000000
      message: a loop, a recursion or deep nesting leaves the number of its pods open; set spec.parallelism
  unknown:
  - when: has(object.spec.workflowTemplateRef) && !variables.stored && size(variables.bases) == 0
    message: its template is not known; name an existing one in spec.workflowTemplateRef
  - when: >-
      !variables.stored && variables.bases.exists(base, ['templates', 'templateDefaults', 'hooks', 'nodeSelector',
      'affinity', 'podSpecPatch', 'podResources', 'resourceClaims', 'artifactGC', 'executorPlugins', 'onExit']
      .exists(key, key in base && key in object.spec))
    message: it and its template both describe its pods; keep each such field in one of them
  - when: "'' in variables.templates || variables.calls.exists(c, !(c.callee in variables.templates))"
    message: it calls a template by templateRef, inline or by a parameter; define it in spec.templates and name it
  - when: >-
      ([variables.spec, variables.spec.?artifactGC.orValue({})] + variables.spec.?templates.orValue([]))
      .exists(s, s.?podSpecPatch.orValue('') != '')
    message: a podSpecPatch can change anything in its pods; set resources and selectors in the templates
  - when: >-
      size(variables.spec.?executorPlugins.orValue([])) > 0 || variables.spec.?templates.orValue([]).exists(t,
      has(t.plugin) || has(t.resource) && !(t.resource.?action.orValue('') in ['get', 'delete']))
    message: a resource or plugin template can create other workloads; propose those as changes of their own
  - when: >-
      variables.spec.?templateDefaults.orValue({}).exists(key, !(key in ['retryStrategy', 'timeout', 'metadata',
      'activeDeadlineSeconds', 'serviceAccountName', 'securityContext', 'tolerations', 'volumes', 'archiveLocation']))
    message: spec.templateDefaults changes its pods; move those fields into the templates
  - when: variables.specs.exists(s, '%s'.format([s.pod]).contains('{{'))
    message: a parameter decides its resources or its nodes; write plain values
  # spec.suspend only holds back new pods.
  suspended: object.spec.?shutdown.orValue('') == 'Terminate'
  # The controller leaves a workflow alone only once it has the label.
  finished: >-
    variables.phase in ['Succeeded', 'Failed', 'Error']
    && object.metadata.labels[?'workflows.argoproj.io/completed'].orValue('') == 'true'
  # Exit handlers run past the deadline.
  deadline: >-
    variables.steps.exists(s, s.step.?onExit.orValue('') != '' || size(s.step.?hooks.orValue({})) > 0)
    ? 0 : variables.spec.?activeDeadlineSeconds.orValue(0)
  notReady:
  - {when: "variables.phase in ['Failed', 'Error']", message: it has failed}
  - {when: "!(variables.phase in ['Running', 'Succeeded'])", message: it is not running yet}

# Volcano v1.15.1. Its spec cannot stop it; that takes a Command, and an aborted job can be resumed.
- kind: Job.batch.volcano.sh
  version: v1alpha1
  variables:
  - {name: phase, expression: "object.status.?state.?phase.orValue('')"}
  podSets:
  # minAvailable only says when the scheduler may start the job; all replicas are created.
  - name: tasks
    forEach: object.spec.?tasks.orValue([])
    pod: item.template.spec
    maxCount: item.?replicas.orValue(0)
  finished: variables.phase in ['Completed', 'Failed', 'Terminated']
  notReady:
  - {when: "variables.phase in ['Failed', 'Terminated', 'Aborted']", message: it has failed or was stopped}
  - {when: "!(variables.phase in ['Running', 'Completing', 'Completed'])", message: it is not running yet}
  scaleFields: [/spec/tasks/*/replicas]

# Kubeflow MPI Operator v0.8.0.
- kind: MPIJob.kubeflow.org
  version: v2beta1
  variables:
  - name: roles
    expression: >-
      object.spec.mpiReplicaSpecs.transformList(name, role,
      {'pod': role.template.spec, 'count': role.?replicas.orValue(name == 'Worker' ? 0 : 1)})
  # The job ends with its launcher, and by default the operator leaves the workers running.
  - {name: cleansUp, expression: "object.spec.?runPolicy.?cleanPodPolicy.orValue('None') in ['All', 'Running']"}
  - name: holds
    expression: object.status.?conditions.orValue([]).filter(c, c.status == 'True').map(c, c.type)
  podSets:
  - {name: replicas, forEach: variables.roles, pod: item.pod, maxCount: item.count}
  suspended: object.spec.?runPolicy.?suspend.orValue(false)
  finished: "variables.cleansUp && ('Succeeded' in variables.holds || 'Failed' in variables.holds)"
  # The deadline is that of the launcher's Job, which may never be created if it waits for the workers.
  deadline: >-
    variables.cleansUp && object.spec.?launcherCreationPolicy.orValue('AtStartup') == 'AtStartup'
    ? object.spec.?runPolicy.?activeDeadlineSeconds.orValue(0) : 0
  notReady:
  - {when: "'Failed' in variables.holds", message: it has failed}
  - {when: "!('Running' in variables.holds || 'Succeeded' in variables.holds)", message: it is not running yet}
  scaleFields: [/spec/mpiReplicaSpecs/Worker/replicas]

# Knative Serving v1.23. Each annotation has two spellings. The defaults in the cluster's config-autoscaler are not read.
- kind: Service.serving.knative.dev
  version: v1
  variables:
  - {name: pod, expression: object.spec.template.spec}
  - name: scale
    expression: >-
      ['min', 'max', 'initial', 'activation'].transformMapEntry(i, bound, {bound: [bound + '-scale', bound + 'Scale']
      .map(key, 'autoscaling.knative.dev/' + key)
      .filter(key, key in object.spec.template.?metadata.?annotations.orValue({}))
      .map(key, int(object.spec.template.metadata.annotations[key]))[?0].orValue(0)})
  - name: holds
    expression: object.status.?conditions.orValue([]).filter(c, c.status == 'True').map(c, c.type)
  podSets:
  - name: revision
    pod: variables.pod
    minCount: variables.scale['min']
    maxCount: ([1] + variables.scale.transformList(bound, count, count)).max()
    unlimited:
    - when: variables.scale['max'] <= 0
      message: Knative scales it without a limit; set the annotation autoscaling.knative.dev/max-scale in its template
  unknown:
  - when: >-
      object.spec.?traffic.orValue([]).exists(t, t.?revisionName.orValue('') != ''
      && t.revisionName != object.spec.template.?metadata.?name.orValue(''))
    message: earlier revisions keep running and are not in the spec; route all traffic to the latest revision
  notReady:
  - when: has(object.status.observedGeneration) && object.status.observedGeneration < object.metadata.generation
    message: its controller has not seen the change yet
  - {when: "!('Ready' in variables.holds)", message: it does not serve requests yet}

# Kubeflow Spark Operator v2.5.0. Where a field and sparkConf both set a size, the larger one counts. The driver creates
# the executors, so the application's own code can request more than the spec does.
- kind: SparkApplication.sparkoperator.k8s.io
  version: v1beta2
  variables:
  - {name: conf, expression: 'object.spec.?sparkConf.orValue({})'}
  - {name: allocation, expression: 'object.spec.?dynamicAllocation.orValue({})'}
  - name: isDynamic
    expression: >-
      variables.allocation.?enabled.orValue(false)
      || variables.conf[?'spark.dynamicAllocation.enabled'].orValue('').trim().lowerAscii() == 'true'
  - name: bounds
    expression: >-
      ['min', 'initial', 'max'].map(bound, [variables.allocation[?(bound + 'Executors')].orValue(0),
      int(variables.conf[?('spark.dynamicAllocation.' + bound + 'Executors')].orValue('0'))].max())
  - name: instances
    expression: >-
      [1, object.spec.?executor.?instances.orValue(0),
      int(variables.conf[?'spark.executor.instances'].orValue('0'))].max()
  - {name: state, expression: "object.status.?applicationState.?state.orValue('')"}
  podSets:
  - name: roles
    forEach: "['driver', 'executor']"
    pod: >-
      cel.bind(role, object.spec[?item].orValue({}), cel.bind(main, 'spark-kubernetes-' + item,
      cel.bind(setting, 'spark.' + item + '.resource.gpu.', [
      role.?template.?spec.orValue({}),
      {'nodeSelector': object.spec.?nodeSelector.orValue({})},
      role.transformMap(key, value, key in ['nodeSelector', 'affinity', 'initContainers'], value),
      {'containers': role.?sidecars.orValue([])},
      {'containers': [{'name': main, 'resources': {'limits': {
      variables.conf[?(setting + 'vendor')].orValue('nvidia.com') + '/gpu':
      variables.conf[?(setting + 'amount')].orValue('0')}}}].filter(c, (setting + 'amount') in variables.conf)},
      {'containers': [role.?gpu.orValue({})].filter(gpu, gpu.?quantity.orValue(0) > 0 && gpu.?name.orValue('') != '')
      .map(gpu, {'name': main, 'resources': {'limits': {gpu.name: gpu.quantity}}})}])))
    minCount: "item == 'driver' ? 1 : variables.isDynamic ? variables.bounds[0] : variables.instances"
    maxCount: "item == 'driver' ? 1 : ([variables.instances] + (variables.isDynamic ? variables.bounds : [])).max()"
    unlimited:
    - when: item == 'executor' && variables.isDynamic && variables.bounds[2] <= 0
      message: it allocates executors without a limit; set spec.dynamicAllocation.maxExecutors
  unknown:
  - when: has(object.spec.sparkConfigMap) || variables.conf.exists(key, key.endsWith('.podTemplateFile'))
    message: a ConfigMap or a template file can change its pods; move those settings into the spec
  suspended: object.spec.?suspend.orValue(false)
  finished: variables.state in ['COMPLETED', 'FAILED']
  notReady:
  - {when: "variables.state in ['FAILED', 'SUBMISSION_FAILED']", message: it has failed}
  - {when: "!(variables.state in ['RUNNING', 'SUCCEEDING', 'COMPLETED'])", message: it is not running yet}
  scaleFields:
  - /spec/executor/instances
  - /spec/dynamicAllocation/minExecutors
  - /spec/dynamicAllocation/maxExecutors
