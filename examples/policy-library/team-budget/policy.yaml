# Each team may spend 5,000 USD per month, across all namespaces with the same value of the label team.
apiVersion: interlock.dev/v1alpha1
kind: GuardPolicy
metadata: {name: team-budget}
spec:
  budget: {currency: USD, maxMonthly: "5000", per: Team, teamLabel: team}
