import InterlockAPI
import JSON
import KubeCore

extension Starter {
    static let approvalRule: String = "costly-or-risky"
    static let retentionInDays: Int = 30
    /// The condition of one policy has a longest length.
    private static let poolsPerWaiver: Int = 12

    var policyText: String {
        var spec: JSONObject = [
            "enforcement": .string(Enforcement.audit.rawValue), "match": ["namespaces": namespaces.json],
        ]
        let grants = pools.compactMap { pool in
            pool.spec.provider.nodePool.map { NodePoolGrant(name: $0.name, pool: pool.key.description) }
        }
        if !grants.isEmpty { spec["nodePools"] = grants.json }
        spec["bounds"] = [
            "gpuClasses": ["allow": limits.gpuClasses.json], "regions": ["allow": limits.regions.json],
            "maxGPUs": limits.maxGPUs.json, "maxScaleFactor": "2",
        ]
        spec["budget"] = [
            "currency": .string(catalog.currency), "maxHourly": limits.maxHourly.json,
            "maxMonthly": limits.maxMonthly.json, "charge": .string(BudgetCharge.running.rawValue),
            "alertAt": [50, 80],
        ]
        let amount = "\(limits.approvalAbove)"
        let threshold = amount.contains(".") ? amount : amount + ".0"
        spec["approvals"] = [
            [
                "name": .string(Self.approvalRule),
                "when": .string("cost.hourlyDelta > \(threshold) || plan.impact in ['High', 'Destructive']"),
                "from": approvers.json,
            ]
        ]
        spec["retention"] = ["endedTasks": .string("\(Self.retentionInDays * 24)h")]
        let month =
            settings.monthlyBudget == nil
            ? """
            maxMonthly is an estimate: twice the cost at the time of the scan, and at least half the cost at \
            the limits. Replace it with your own budget.
            """
            : "maxMonthly is from --monthly-budget."
        return ManifestText.protected(
            ManifestText.object(GuardPolicy.kind, name: settings.name, spec: .object(spec)),
            heading: ["A starter policy, based on the current state of the cluster."],
            comments: [
                "enforcement":
                    """
                Audit mode only records verdicts. Change it to Enforce; interlock plan -f on this file shows \
                what that would block.
                """,
                "nodePools": "Which pool may govern which NodePool. This also applies in Audit mode.",
                "bounds":
                    """
                The GPU classes and regions in use. Every pool can double in size, but no single change can \
                add more than that.
                """,
                "budget": """
                maxHourly allows for all pools at twice their size. \(month) It counts the nodes that exist. When it \
                is exhausted, an enforced policy closes autoscaled pools and drains their nodes.
                """,
                "approvals": "Nobody can approve their own change.",
                "retention": """
                Once enforced, the policy deletes tasks \(Self.retentionInDays) days after they end, so that they do not fill \
                etcd. Enable the journal to keep their history.
                """,
            ])
    }

    /// A new pool with nodes has High impact, and only an enforced policy can spare it a second person.
    var firstAdmissionTexts: [String] {
        let waived = pools.filter { $0.spec.desiredReplicas > 0 }
        return stride(from: 0, to: waived.count, by: Self.poolsPerWaiver).map { start in
            let part = waived[start...].prefix(Self.poolsPerWaiver)
            let number = start == 0 ? "" : "-\(start / Self.poolsPerWaiver + 1)"
            let spec: JSONValue = [
                "enforcement": .string(Enforcement.enforce.rawValue),
                "match": [
                    "namespaces": Set(part.map(\.key.namespace)).sorted().json,
                    "kinds": [.string(GPUNodePool.kind.kind)],
                ],
                "matchConditions": [
                    ["name": "new-and-no-task", "expression": "oldObject == null && task == null && agent == null"],
                    [
                        "name": "as-scanned",
                        "expression": .string(part.map(Self.condition).joined(separator: " ||\n") + "\n"),
                    ],
                ],
                "approvals": [["name": "no-second-person", "when": "false"]],
            ]
            return ManifestText.protected(
                ManifestText.object(
                    GuardPolicy.kind, name: "\(settings.name)-first-admission\(number)", spec: spec),
                heading: [
                    """
                    A new pool requires approval from a second user. This policy waives that approval for exactly \
                    these pools at these sizes, because they only describe existing capacity. It does not waive the \
                    rules of other policies, and does not apply to tasks or later edits. You can delete it with \
                    kubectl when the pools are Ready.
                    """
                ])
        }
    }

    private static func condition(for pool: Pool) -> String {
        let provider = pool.spec.provider
        let fields: [(String, String?)] = [
            ("nodePool.name", provider.nodePool?.name), ("nodeGroup.kind", provider.nodeGroup?.kind.rawValue),
            ("nodeGroup.name", provider.nodeGroup?.name), ("clusterAPI.kind", provider.clusterAPI?.kind.rawValue),
            ("clusterAPI.name", provider.clusterAPI?.name),
        ]
        // A text in JSON is also one in CEL.
        func equal(_ path: String, _ text: String) -> String { "object.\(path) == \(JSONValue.string(text).text())" }
        let target = fields.compactMap { path, value in value.map { equal("spec.provider.\(path)", $0) } }
        let identity = [equal("metadata.namespace", pool.key.namespace), equal("metadata.name", pool.key.name)]
        let size = [
            "object.gpus == \(pool.spec.gpus(atSize: pool.spec.desiredReplicas))",
            "object.spec.floor == \(pool.spec.floor)",
        ]
        return "(\(identity.joined(separator: " && ")) &&\n \((target + size).joined(separator: " && ")))"
    }
}
