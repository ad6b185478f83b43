# Workload kinds of Kubernetes and of its common add-ons. docs/guides/nodes/workloads.md describes the format.

- kind: Deployment.apps
  version: v1
  replicas: object.spec.?replicas.orValue(1)
  podSets:
  - {name: main, pod: "object.spec.?template.?spec.orValue({})"}
  scaleFields: [/spec/replicas]
  variables:
  - name: wanted
    expression: object.spec.?replicas.orValue(1)
  - name: ready
    expression: math.least(object.status.?updatedReplicas.orValue(0), object.status.?availableReplicas.orValue(0))
  - name: failures
    expression: object.status.?conditions.orValue([]).filter(c, c.type == 'ReplicaFailure' && c.status == 'True')
  notReady:
  - when: object.status.?observedGeneration.orValue(0) < object.metadata.?generation.orValue(0)
    message: its controller has not seen the change yet
  # A pod that a quota refuses does not exist, so only the workload can name it.
  - when: variables.ready < variables.wanted && size(variables.failures) > 0
    messageExpression: "'its pods cannot be created: ' + variables.failures[0].?message.orValue('')"
  - when: variables.ready < variables.wanted
    messageExpression: string(variables.ready) + ' of ' + string(variables.wanted) + ' pods are ready'
  - when: object.status.?replicas.orValue(0) > variables.wanted
    messageExpression: string(object.status.replicas - variables.wanted) + ' earlier pods still run'
  - when: object.status.?conditions.orValue([]).exists(c, c.type == 'Progressing' && c.status == 'False')
    messageExpression: >-
      object.status.conditions.filter(c, c.type == 'Progressing')[0].?message.orValue('its rollout makes no progress')

- kind: StatefulSet.apps
  version: v1
  replicas: object.spec.?replicas.orValue(1)
  podSets:
  - {name: main, pod: "object.spec.?template.?spec.orValue({})"}
  scaleFields: [/spec/replicas]
  variables:
  - name: wanted
    expression: object.spec.?replicas.orValue(1)
  - name: ready
    expression: math.least(object.status.?updatedReplicas.orValue(0), object.status.?readyReplicas.orValue(0))
  - name: failures
    expression: object.status.?conditions.orValue([]).filter(c, c.type == 'ReplicaFailure' && c.status == 'True')
  notReady:
  - when: object.status.?observedGeneration.orValue(0) < object.metadata.?generation.orValue(0)
    message: its controller has not seen the change yet
  # A pod that a quota refuses does not exist, so only the workload can name it.
  - when: variables.ready < variables.wanted && size(variables.failures) > 0
    messageExpression: "'its pods cannot be created: ' + variables.failures[0].?message.orValue('')"
  # After an undo, an ordered StatefulSet waits for the pod of the failed revision to become ready.
  - when: >-
      object.status.?updatedReplicas.orValue(0) < object.status.?replicas.orValue(0)
      && object.status.?readyReplicas.orValue(0) < variables.wanted
      && object.status.?currentRevision.orValue('') == object.status.?updateRevision.orValue('-')
      && object.spec.?podManagementPolicy.orValue('') != 'Parallel'
    messageExpression: >-
      string(variables.ready) + ' of ' + string(variables.wanted)
      + ' pods are ready; if a pod of another revision stays unready, delete it, because Kubernetes waits for it'
  - when: variables.ready < variables.wanted
    messageExpression: string(variables.ready) + ' of ' + string(variables.wanted) + ' pods are ready'
  - when: object.status.?replicas.orValue(0) > variables.wanted
    messageExpression: string(object.status.replicas - variables.wanted) + ' earlier pods still run'

- kind: ReplicaSet.apps
  version: v1
  replicas: object.spec.?replicas.orValue(1)
  podSets:
  - {name: main, pod: "object.spec.?template.?spec.orValue({})"}
  scaleFields: [/spec/replicas]

- kind: ReplicationController
  version: v1
  replicas: object.spec.?replicas.orValue(1)
  podSets:
  - {name: main, pod: "object.spec.?template.?spec.orValue({})"}

- kind: DaemonSet.apps
  version: v1
  variables:
  - name: wanted
    expression: object.status.?desiredNumberScheduled.orValue(0)
  - name: ready
    expression: math.least(object.status.?updatedNumberScheduled.orValue(0), object.status.?numberAvailable.orValue(0))
  - name: failures
    expression: object.status.?conditions.orValue([]).filter(c, c.type == 'ReplicaFailure' && c.status == 'True')
  podSets:
  - name: main
    # Its pods follow the nodes and start none, so only their devices count, and not the machines that they select.
    pod: >-
      object.spec.?template.?spec.orValue({}).transformMap(key, value, !(key in ['nodeSelector', 'affinity']), value)
    unlimited:
    - {when: "true", message: it has a pod on every node}
  notReady:
  - when: object.status.?observedGeneration.orValue(0) < object.metadata.?generation.orValue(0)
    message: its controller has not seen the change yet
  # A pod that a quota refuses does not exist, so only the workload can name it.
  - when: variables.ready < variables.wanted && size(variables.failures) > 0
    messageExpression: "'its pods cannot be created: ' + variables.failures[0].?message.orValue('')"
  - when: variables.ready < variables.wanted
    messageExpression: string(variables.ready) + ' of ' + string(variables.wanted) + ' pods are ready'

- kind: Pod
  version: v1
  podSets:
  - {name: main, pod: object.spec}
  finished: object.status.?phase.orValue('') in ['Succeeded', 'Failed']

- kind: Job.batch
  version: v1
  variables:
  - name: ended
    expression: object.status.?conditions.orValue([]).exists(c, c.type in ['Complete', 'Failed'] && c.status == 'True')
  - {name: completions, expression: 'object.spec.?completions.orValue(2147483647)'}
  # A changed spec is evaluated with the earlier status, in which indexes beyond the new completions may have succeeded.
  - name: dropped
    expression: >-
      cel.bind(done, string(object.status.?completedIndexes.orValue('')), done == '' ? 0 : math.greatest(0,
      int(done.substring(math.greatest(done.lastIndexOf(','), done.lastIndexOf('-')) + 1)) + 1 - variables.completions))
  # A new spec for a Job that has ended can only be run by a new Job, which starts over.
  - name: succeeded
    expression: "variables.ended ? 0 : math.greatest(0, object.status.?succeeded.orValue(0) - variables.dropped)"
  podSets:
  - name: main
    pod: object.spec.?template.?spec.orValue({})
    maxCount: >-
      math.least(object.spec.?parallelism.orValue(1), math.greatest(0, variables.completions - variables.succeeded))
  suspended: object.spec.?suspend.orValue(false)
  finished: variables.ended
  deadline: object.spec.?activeDeadlineSeconds.orValue(0)

- kind: CronJob.batch
  version: v1
  variables:
  - {name: job, expression: "object.spec.?jobTemplate.?spec.orValue({})"}
  - {name: overlaps, expression: "!(object.spec.?concurrencyPolicy.orValue('Allow') in ['Forbid', 'Replace'])"}
  # The deadline of a Job does not run while it is suspended, so such Jobs can pile up and then start together.
  - name: pilesUp
    expression: >-
      variables.overlaps && (variables.job.?suspend.orValue(false)
      || 'kueue.x-k8s.io/queue-name' in object.spec.?jobTemplate.?metadata.?labels.orValue({}))
  podSets:
  - name: main
    pod: variables.job.?template.?spec.orValue({})
    maxCount: math.least(variables.job.?parallelism.orValue(1), variables.job.?completions.orValue(2147483647))
    unlimited:
    - when: variables.pilesUp
      message: any number of its Jobs may wait and then run at once; set concurrencyPolicy to Forbid or Replace
    - when: variables.overlaps && variables.job.?activeDeadlineSeconds.orValue(0) <= 0
      message: >-
        any number of its Jobs may run at once; set concurrencyPolicy to Forbid or Replace, or set
        activeDeadlineSeconds in its jobTemplate
  suspended: object.spec.?suspend.orValue(false)
  schedule:
    cron: object.spec.?schedule.orValue('')
    overlaps: variables.overlaps
  deadline: variables.job.?activeDeadlineSeconds.orValue(0)

- kind: Rollout.argoproj.io
  version: v1alpha1
  references: "has(object.spec.workloadRef) ? [object.spec.workloadRef] : []"
  replicas: object.spec.?replicas.orValue(1)
  podSets:
  - name: main
    pod: >-
      has(object.spec.workloadRef)
      ? references[object.spec.workloadRef.kind + '/' + object.spec.workloadRef.name].spec.template.spec
      : object.spec.?template.?spec.orValue({})

# Kinds that apply other objects. They are not listed, because the objects that they apply count by themselves.
- kind: HelmRelease.helm.toolkit.fluxcd.io
  unknown:
  - {when: "true", message: it applies other objects that Interlock cannot see; change these objects instead}
- kind: Kustomization.kustomize.toolkit.fluxcd.io
  unknown:
  - {when: "true", message: it applies other objects that Interlock cannot see; change these objects instead}
- kind: Application.argoproj.io
  unknown:
  - {when: "true", message: it applies other objects that Interlock cannot see; change these objects instead}
- kind: ApplicationSet.argoproj.io
  unknown:
  - {when: "true", message: it applies other objects that Interlock cannot see; change these objects instead}

# A change of an autoscaler counts as a change of the workload that it scales. These expressions must not use variables,
# because a policy that redefines the kind without `autoscaler` inherits them.
- kind: HorizontalPodAutoscaler.autoscaling
  version: v2
  autoscaler:
    target: object.spec.?scaleTargetRef.orValue({})
    minReplicas: object.spec.?minReplicas.orValue(1)
    maxReplicas: object.spec.maxReplicas

# KEDA v2.20.2. With paused-replicas, it deletes its HorizontalPodAutoscaler and sets that count, whatever the range is.
# With `paused`, or with a count that it cannot parse, the workload keeps its replicas, which an earlier count may have
# set. Releases before 2.17 set the fallback replicas directly, also above the maximum.
- kind: ScaledObject.keda.sh
  version: v1alpha1
  autoscaler:
    target: object.spec.?scaleTargetRef.orValue({})
    minReplicas: >-
      cel.bind(count, string(object.metadata.annotations[?'autoscaling.keda.sh/paused-replicas'].orValue('')),
      count.matches('^[+]?[0-9]+$') ? int(count.replace('+', ''))
      : [object.spec.?minReplicaCount.orValue(0),
      'autoscaling.keda.sh/force-activation' in object.metadata.annotations ? 1 : 0,
      count != '' || 'autoscaling.keda.sh/paused' in object.metadata.annotations
      ? object.status.?pausedReplicaCount.orValue(0) : 0].max())
    maxReplicas: >-
      cel.bind(count, string(object.metadata.annotations[?'autoscaling.keda.sh/paused-replicas'].orValue('')),
      count.matches('^[+]?[0-9]+$') ? int(count.replace('+', ''))
      : [object.spec.?maxReplicaCount.orValue(100), object.spec.?fallback.?replicas.orValue(0)].max())

# Kinds that run no pods.
- kind: Service
- kind: Endpoints
- kind: PersistentVolumeClaim
- kind: PodTemplate
- kind: PodDisruptionBudget.policy
- kind: Ingress.networking.k8s.io
- kind: NetworkPolicy.networking.k8s.io
- kind: EndpointSlice.discovery.k8s.io
- kind: HTTPRoute.gateway.networking.k8s.io
- kind: GRPCRoute.gateway.networking.k8s.io
- kind: InferencePool.inference.networking.k8s.io
- kind: VirtualService.networking.istio.io
- kind: DestinationRule.networking.istio.io
- kind: Certificate.cert-manager.io
- kind: ServiceMonitor.monitoring.coreos.com
- kind: PodMonitor.monitoring.coreos.com
- kind: PrometheusRule.monitoring.coreos.com
