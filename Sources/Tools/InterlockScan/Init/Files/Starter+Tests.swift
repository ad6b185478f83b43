import InterlockAPI
import JSON
import KubeCore

extension Starter {
    /// Cases for `interlock policy test`, about the cheapest pool.
    var testsText: String {
        let sized = pools.filter { $0.spec.desiredReplicas > 0 }
        var suite: JSONObject = ["policy": .string("../\(StarterFile.Path.policy.rawValue)")]
        let prices =
            (priceTexts.isEmpty ? [] : ["../\(StarterFile.Path.prices.rawValue)"])
            + (clusterPriceTexts.isEmpty ? [] : ["cluster-prices.yaml"])
        suite["with"] = prices.json
        suite["enforce"] = true
        suite["cases"] = .array((sized.min { $0.hourly < $1.hourly } ?? pools.first).map(cases) ?? [])
        return ManifestText.text(
            of: .object(suite),
            heading: [
                """
                interlock policy test runs these cases without a cluster. With enforce, they expect the verdicts \
                of Enforce, even while the policy is in Audit mode.
                """
            ])
    }

    private func cases(about pool: Pool) -> [JSONValue] {
        let size = pool.spec.desiredReplicas
        func object(_ change: (inout GPUNodePoolSpec) -> Void) -> JSONValue {
            var spec = pool.spec
            change(&spec)
            return [
                "kind": .string(GPUNodePool.kind.kind),
                "metadata": ["name": .string(pool.key.name), "namespace": .string(pool.key.namespace)],
                "spec": spec.manifestFields,
            ]
        }
        func test(
            _ name: String, _ decision: Decision, by rule: String? = nil, _ change: (inout GPUNodePoolSpec) -> Void
        ) -> JSONValue {
            var expectation: JSONObject = ["decision": .string(decision.rawValue)]
            expectation["rule"] = rule.map { .string("\(settings.name)/\($0)") }
            let given: JSONValue = [
                "namespace": ["name": .string(pool.key.namespace)],
                "agent": ["name": .string(settings.agent), "riskClass": .string(RiskClass.changeMaking.rawValue)],
                "oldObject": object { _ in }, "object": object(change),
            ]
            return ["name": .string(name), "given": given, "expect": .object(expectation)]
        }
        var cases = [
            test("an agent cannot move a pool to another region", .deny, by: "regions") { $0.region = "elsewhere-1" }
        ]
        if size > 0, 3 * size <= GroupPool.largestSize {
            cases.append(test("an agent cannot triple a pool", .deny, by: "maxScaleFactor") { $0.replicas = 3 * size })
            // The user's own budget may have no room for it. Without a cluster, nor has ours for a node group's maximum.
            if settings.monthlyBudget == nil, !pool.pool.isAutoscaled || pool.spec.provider.nodePool != nil {
                cases.append(
                    test("doubling a pool needs approval", .requireApproval, by: Self.approvalRule) {
                        $0.replicas = 2 * size
                    })
            }
        }
        return cases + [test("a change that adds nothing needs no approval", .allow) { $0.ceiling = size }]
    }
}
