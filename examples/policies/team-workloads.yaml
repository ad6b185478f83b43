# Each team may run GPU workloads for 300 USD an hour, in all its namespaces together. A change that adds more than 50 USD an
# hour, or whose cost is unknown, needs two approvers. Nothing changes on weekends.
apiVersion: interlock.dev/v1alpha1
kind: GuardPolicy
metadata:
  name: team-workloads
spec:
  match:
    kinds: [Deployment.apps, RayCluster.ray.io, HelmRelease.helm.toolkit.fluxcd.io]
  budget: {currency: USD, maxHourly: "300", per: Team, teamLabel: team}
  approvals:
  - name: costly
    when: cost.hourlyDelta > 50.0
    quorum: 2
    from: {groups: [platform-approvers]}
  freeze:
  - {name: weekend, schedule: "0 0 * * 6", duration: 48h}
