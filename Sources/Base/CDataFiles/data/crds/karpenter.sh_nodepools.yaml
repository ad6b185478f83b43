apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: nodepools.karpenter.sh}
spec:
  group: karpenter.sh
  scope: Cluster
  names: {kind: NodePool, listKind: NodePoolList, plural: nodepools, singular: nodepool, categories: [karpenter]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources:
      status: {}
      scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.nodes} # static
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
            required: [template]
            x-kubernetes-validations:
            - {rule: "has(self.replicas) == has(oldSelf.replicas)", message: "Cannot transition NodePool between static (replicas set) and dynamic (replicas unset) provisioning modes"} # static
            - {rule: "!has(self.replicas) || (!has(self.limits) || size(self.limits) == 0 || (size(self.limits) == 1 && 'nodes' in self.limits))", message: "only 'limits.nodes' is supported on static NodePools"} # static
            - {rule: "!has(self.replicas) || !has(self.weight)", message: "'weight' is not supported on static NodePools"} # static
            properties:
              replicas: {type: integer, format: int64, minimum: 0} # static
              weight: {type: integer, format: int32, minimum: 1, maximum: 100}
              limits:
                type: object
                additionalProperties:
                  anyOf: [{type: integer}, {type: string}]
                  x-kubernetes-int-or-string: true
              disruption:
                type: object
                default: {consolidateAfter: 0s}
                required: [consolidateAfter]
                properties:
                  consolidateAfter: {type: string, pattern: '^(([0-9]+(s|m|h))+|Never)$'}
                  consolidationPolicy: {type: string, default: WhenEmptyOrUnderutilized, enum: [WhenEmpty, WhenEmptyOrUnderutilized, Balanced]}
                  budgets:
                    type: array
                    default: [{nodes: 10%}]
                    maxItems: 50
                    x-kubernetes-list-type: atomic
                    x-kubernetes-validations:
                    - {rule: "self.all(x, has(x.schedule) == has(x.duration))", message: "'schedule' must be set with 'duration'"}
                    items:
                      type: object
                      required: [nodes]
                      properties:
                        nodes: {type: string, default: 10%, pattern: '^((100|[0-9]{1,2})%|[0-9]+)$'}
                        reasons: {type: array, maxItems: 50, x-kubernetes-list-type: set, items: {type: string, enum: [Underutilized, Empty, Drifted]}}
                        schedule: {type: string}
                        duration: {type: string, pattern: '^((([0-9]+(h|m))|([0-9]+h[0-9]+m))(0s)?)$'}
              template:
                type: object
                required: [spec]
                properties:
                  metadata:
                    type: object
                    properties:
                      annotations: {type: object, additionalProperties: {type: string}}
                      labels:
                        type: object
                        maxProperties: 100
                        x-kubernetes-map-type: atomic
                        additionalProperties: {type: string, maxLength: 63}
                        x-kubernetes-validations:
                        - {rule: 'self.all(x, x in ["karpenter.sh/capacity-type", "karpenter.sh/nodepool"] || !x.find("^([^/]+)").endsWith("karpenter.sh"))', message: label domain "karpenter.sh" is restricted}
                        - {rule: 'self.all(x, x != "karpenter.sh/nodepool")', message: label "karpenter.sh/nodepool" is restricted}
                        - {rule: 'self.all(x, x != "kubernetes.io/hostname")', message: label "kubernetes.io/hostname" is restricted}
                  spec:
                    type: object
                    required: [nodeClassRef, requirements]
                    properties:
                      expireAfter: {type: string, default: 720h, pattern: '^(([0-9]+(s|m|h))+|Never)$'}
                      terminationGracePeriod: {type: string, pattern: '^([0-9]+(s|m|h))+$'}
                      nodeClassRef:
                        type: object
                        required: [group, kind, name]
                        properties:
                          group: {type: string, minLength: 1, pattern: '^[^/]*$'}
                          kind: {type: string, minLength: 1}
                          name: {type: string, minLength: 1}
                        x-kubernetes-validations:
                        - {rule: self.group == oldSelf.group, message: nodeClassRef.group is immutable}
                        - {rule: self.kind == oldSelf.kind, message: nodeClassRef.kind is immutable}
                      requirements:
                        type: array
                        maxItems: 100
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - {rule: "self.all(x, x.operator == 'In' ? x.values.size() != 0 : true)", message: "requirements with operator 'In' must have a value defined"}
                        items:
                          type: object
                          required: [key, operator]
                          properties:
                            key: {type: string, maxLength: 316}
                            operator: {type: string, enum: [In, NotIn, Exists, DoesNotExist, Gt, Lt, Gte, Lte]}
                            minValues: {type: integer, minimum: 1, maximum: 50}
                            values: {type: array, maxItems: 100, x-kubernetes-list-type: atomic, items: {type: string, maxLength: 63}}
                      taints: &taints
                        type: array
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          required: [effect, key]
                          properties:
                            key: {type: string, minLength: 1}
                            value: {type: string}
                            effect: {type: string, enum: [NoSchedule, PreferNoSchedule, NoExecute]}
                            timeAdded: {type: string, format: date-time}
                      startupTaints: *taints
          status:
            type: object
            properties:
              nodes: {type: integer, format: int64, default: 0}
              nodeClassObservedGeneration: {type: integer, format: int64}
              resources:
                type: object
                additionalProperties:
                  anyOf: [{type: integer}, {type: string}]
                  x-kubernetes-int-or-string: true
              conditions: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [type], items: { type: object, required: [lastTransitionTime, status, type], properties: { type: {type: string}, status: {type: string, enum: ["True", "False", Unknown]}, reason: {type: string}, message: {type: string}, lastTransitionTime: {type: string, format: date-time}, observedGeneration: {type: integer, format: int64}}}}
