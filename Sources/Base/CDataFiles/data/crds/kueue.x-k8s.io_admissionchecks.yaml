apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: admissionchecks.kueue.x-k8s.io}
spec:
  group: kueue.x-k8s.io
  scope: Cluster
  names: {kind: AdmissionCheck, listKind: AdmissionCheckList, plural: admissionchecks, singular: admissioncheck}
  versions:
  - name: v1beta2
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          apiVersion: {type: string}
          kind: {type: string}
          metadata: {type: object}
          spec:
            type: object
            required: [controllerName]
            properties:
              controllerName: {type: string, minLength: 1}
              parameters:
                type: object
                required: [apiGroup, kind, name]
                properties:
                  apiGroup: {type: string}
                  kind: {type: string}
                  name: {type: string}
          status:
            type: object
            properties:
              conditions: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [type], items: { type: object, required: [lastTransitionTime, message, reason, status, type], properties: { type: {type: string}, status: {type: string, enum: ["True", "False", Unknown]}, reason: {type: string, minLength: 1}, message: {type: string}, lastTransitionTime: {type: string, format: date-time}, observedGeneration: {type: integer, format: int64}}}}
