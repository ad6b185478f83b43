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
          writesDroppedUntil: "2026-11-20T10:08:59Z"
          writes:
          - {id: w, at: "2026-11-21T10:08:59Z", user: bot, agent: helper, verb: Delete, apiVersion: apps/v1, kind: Deployment.apps, name: web,
             uidDigest: d, summary: s, operation: Scale, allowedBy: policy p, unconfirmed: true, sealed: s, contentDigest: d, omission: why,
             fields: [{path: /spec/replicas, from: 1, to: 2, position: 1, hidden: true}],
             observation: {result: Regressed, message: m, policies: [p], aspects: [Program], selector: {app: web}, measured: true,
               workloads: [{kind: Deployment.apps, name: web, ready: 2, failing: 1, rolledOut: true, startSeconds: 3, startedAt: "2026-11-21T10:08:59Z", readAt: "2026-11-21T10:08:59Z", template: d}]}}
          groups:
          - id: i
            source: Task
            user: bot
            agent: helper
            summary: Scale db
            operation: Scale
            changes: [{kind: StatefulSet.apps, name: db, actions: [Scale], paths: [/spec/replicas], effects: [{type: DataLost, text: t, outage: true, otherOutage: RouteOutage, dependents: [Pod a], affected: [Ingress a], remainingPods: 1}]}]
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
               answers: [{by: alice, person: Alice, answer: Deny, method: APIServer, justification: costly, digest: "sha256:ab"}]}

        """
}
