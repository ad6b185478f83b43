# Destructive changes need approvals from two groups. Also: signed approvals, accounts that belong to one person, a nightly freeze,
# break-glass, and an escalation.
apiVersion: interlock.dev/v1alpha1
kind: GuardPolicy
metadata:
  name: committee
spec:
  match:
    namespaceSelector:
      matchLabels:
        env: prod
  approvals:
  - name: destructive
    when: plan.impact == 'Destructive'
    message: Irreversible changes require the committee's approval.
    committee:
    - name: owners
      quorum: 2
      from:
        groups: [checkout-owners]
    - name: money
      from:
        groups: [finance]
    requireJustification: true
    validFor: 2h
  - name: high
    when: plan.impact == 'High'
    message: A change of High impact needs approval.
    from:
      signers:
      - principal: alice@example.com
        publicKey: sk-ssh-ed25519@openssh.com AAAAGnNrLXNzaC1lZDI1NTE5QG9wZW5zc2guY29tAAAAINdamAGCsQq31Uv+08lkBzoO4XLz2qYjJa8CGmj3B1EaAAAABHNzaDo=
      allowedSigners:
      - configMap: approvers
        key: allowed_signers
    secondFactor: SecurityKey
  identities:
  - person: Alice Archer
    users: [alice, alice-admin]
    principals: [alice@example.com]
  freeze:
  - name: nights
    schedule: "0 20 * * *"
    duration: 12h
    timeZone: Europe/Berlin
  breakGlass:
    from:
      groups: [on-call]
    validFor: 10m
    reviewWithin: 12h
  escalateTo:
    webhook:
      url: https://hooks.example.com/interlock
    after: 10m
