apiVersion: interlock.dev/v1alpha1
kind: GuardPolicy
metadata: {name: dev-gpus}
spec:
  match: {namespaces: [checkout-dev]}
  bounds: {maxNodesPerPool: 16}
  budget: {currency: USD, maxHourly: "250"}
  approvals: [{name: expensive, when: cost.hourlyDelta > 50.0, quorum: 2, from: {groups: [platform-approvers]}}]
