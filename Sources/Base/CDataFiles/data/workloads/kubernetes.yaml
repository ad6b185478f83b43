# Workload kinds of Kubernetes and of its common add-ons. docs/guides/nodes/workloads.md describes the format.

- kind: Deployment.apps
  version: v1
  createdLabel: pod-template-hash
  creates: [ReplicaSet.apps]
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
  podSets:
  - name: main
    pod: object.spec.?template.?spec.orValue({})
    maxCount: math.least(object.spec.?parallelism.orValue(1), object.spec.?completions.orValue(2147483647))
  suspended: object.spec.?suspend.orValue(false)
  finished: object.status.?conditions.orValue([]).exists(c, c.type in ['Complete', 'Failed'] && c.status == 'True')
  deadline: object.spec.?activeDeadlineSeconds.orValue(0)

- kind: CronJob.batch
  version: v1
  variables:
  - {name: job, expression: "object.spec.?jobTemplate.?spec.orValue({})"}
  podSets:
  - name: main
    pod: variables.job.?template.?spec.orValue({})
    maxCount: math.least(variables.job.?parallelism.orValue(1), variables.job.?completions.orValue(2147483647))
    unlimited:
    - when: "!(object.spec.?concurrencyPolicy.orValue('Allow') in ['Forbid', 'Replace'])"
      message: any number of its Jobs may run at once; set concurrencyPolicy to Forbid or Replace
  suspended: object.spec.?suspend.orValue(false)

- kind: Rollout.argoproj.io
  version: v1alpha1
  createdLabel: rollouts-pod-template-hash
  creates: [ReplicaSet.apps]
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

# Kinds that run no pods. A change of an autoscaler counts as a change of the workload that it scales.
- kind: Service
- kind: Endpoints
- kind: PersistentVolumeClaim
- kind: PodTemplate
- kind: HorizontalPodAutoscaler.autoscaling
- kind: ScaledObject.keda.sh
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
