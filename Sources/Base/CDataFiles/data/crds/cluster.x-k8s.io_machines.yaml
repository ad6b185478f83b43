apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: machines.cluster.x-k8s.io}
spec:
  group: cluster.x-k8s.io
  scope: Namespaced
  names: {kind: Machine, listKind: MachineList, plural: machines, singular: machine, categories: [cluster-api]}
  versions:
  - name: v1beta2
    served: true
    storage: true
    subresources: {status: {}}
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
            required: [clusterName]
            properties:
              clusterName: {type: string, minLength: 1, maxLength: 63}
              providerID: {type: string, minLength: 1, maxLength: 512}
              failureDomain: {type: string}
              bootstrap: {type: object, x-kubernetes-preserve-unknown-fields: true}
              infrastructureRef: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status:
            type: object
            minProperties: 1
            properties:
              conditions: {type: array, maxItems: 32, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [type], items: { type: object, required: [lastTransitionTime, message, reason, status, type], properties: { type: {type: string, maxLength: 316}, status: {type: string, enum: ["True", "False", Unknown]}, reason: {type: string, minLength: 1, maxLength: 1024}, message: {type: string, maxLength: 32768}, lastTransitionTime: {type: string, format: date-time}, observedGeneration: {type: integer, format: int64, minimum: 0}}}}
              observedGeneration: {type: integer, format: int64, minimum: 1}
              failureDomain: {type: string}
              initialization:
                type: object
                properties: {infrastructureProvisioned: {type: boolean}, bootstrapDataSecretCreated: {type: boolean}}
              nodeRef: {type: object, required: [name], properties: {name: {type: string}}}
              phase: {type: string}
