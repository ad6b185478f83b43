# Values for Interlock's chart.
console:
  enabled: true
  url: https://interlock.example.com
  clusterName: prod-eu
  from:
  - podSelector:
      matchLabels: {app.kubernetes.io/name: interlock-sign-in}
