extension FullObjects {
    static let verdicts = """

        ---
        apiVersion: interlock.dev/v1alpha1
        kind: VerdictRecord
        metadata:
        \(metadata)
        spec: {}
        status:
          updatedAt: "2026-11-21T10:08:59Z"
          batch: b
          droppedUntil: "2026-11-20T10:08:59Z"
          counts: [{day: "2026-11-21", user: bot, namespace: shop, action: Scale, outcome: Denied, audited: true, count: 2}]
          groups:
          - id: i
            source: Task
            user: bot
            agent: helper
            summary: Scale db
            operation: Scale
            changes: [{kind: StatefulSet.apps, name: db, actions: [Scale], paths: [/spec/replicas], effects: [{type: DataLost, text: t}]}]
            outcome: Denied
            audited: true
            reason: why
            rules: [{policy: p, rule: r, decision: Deny, kind: Bound, message: m, code: NameDenied, values: {name: us}, content: \(digest)}]
            unenforcedPolicies: [p]
            policy: p
            policiesDigest: d
            grant: g
            sample: "{}"
            omission: why
            occurrences:
            - {at: "2026-11-21T10:08:59Z", count: 2, name: db, task: t, command: c, plan: \(digest),
               answers: [{by: alice, person: Alice, answer: Deny, method: APIServer, justification: costly}]}

        """
}
