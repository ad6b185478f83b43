# Production is frozen from Friday 18:00 to Monday 06:00 in Berlin. On-call engineers can use break-glass.
apiVersion: interlock.dev/v1alpha1
kind: GuardPolicy
metadata: {name: weekend-freeze}
spec:
  match: {namespaceSelector: {matchLabels: {env: prod}}}
  freeze:
  - {name: weekend, schedule: "0 18 * * 5", duration: 60h, timeZone: Europe/Berlin}
  breakGlass:
    from: {groups: [on-call]}
