apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: machinepools.cluster.x-k8s.io}
spec:
  group: cluster.x-k8s.io
  scope: Namespaced
  names: {kind: MachinePool, listKind: MachinePoolList, plural: machinepools, singular: machinepool, categories: [cluster-api]}
  versions:
  - name: v1beta2
    served: true
    storage: true
    subresources: {status: {}, scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          apiVersion: {type: string}
          kind: {type: string}
          metadata: {type: object}
          spec:
            type: object
            required: [clusterName, template]
            properties:
              clusterName: {type: string, minLength: 1, maxLength: 63}
              replicas: {type: integer, format: int32}
              failureDomains: {type: array, items: {type: string}}
              providerIDList: {type: array, maxItems: 10000, items: {type: string}}
              template: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status:
            type: object
            minProperties: 1
            properties:
              conditions: {type: array, maxItems: 32, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [type], items: { type: object, required: [lastTransitionTime, message, reason, status, type], properties: { type: {type: string, maxLength: 316}, status: {type: string, enum: ["True", "False", Unknown]}, reason: {type: string, minLength: 1, maxLength: 1024}, message: {type: string, maxLength: 32768}, lastTransitionTime: {type: string, format: date-time}, observedGeneration: {type: integer, format: int64, minimum: 0}}}}
              observedGeneration: {type: integer, format: int64, minimum: 1}
              replicas: {type: integer, format: int32}
              readyReplicas: {type: integer, format: int32}
              availableReplicas: {type: integer, format: int32}
              upToDateReplicas: {type: integer, format: int32}
              nodeRefs:
                type: array
                maxItems: 10000
                x-kubernetes-list-type: atomic
                items: {type: object, properties: {kind: {type: string}, name: {type: string}, uid: {type: string}, apiVersion: {type: string}}}
              phase: {type: string}
              deprecated:
                type: object
                properties:
                  v1beta1:
                    type: object
                    properties:
                      conditions: {type: array, items: {type: object, x-kubernetes-preserve-unknown-fields: true}}
                      readyReplicas: {type: integer, format: int32}
