import InterlockAPI
import JSON
import KubeCore
import Providers
import Testing

@Suite("Capacity providers")
struct CapacityProviderTests {
    private func spec(_ change: (inout GPUNodePoolSpec) -> Void = { _ in }) -> GPUNodePoolSpec {
        var spec = GPUNodePoolSpec()
        spec.gpuClass = "nvidia-h100-80gb"
        spec.region = "eu-west-1"
        spec.replicas = 3
        spec.provider.none = [:]
        change(&spec)
        return spec
    }

    @Test("the provider none writes nothing, and admitted nodes count as ready", arguments: [0, 1, 3])
    func noProvider(count: Int) {
        let pool = AdmittedPool(
            key: ObjectKey(namespace: "n", name: "p"), uid: "u", spec: spec { $0.replicas = count })
        let nothing = CapacityObservation(capabilities: ProviderCapabilities())
        let status = NoProvider().status(of: pool, observed: nothing)
        #expect(NoProvider().desired(for: pool, observed: nothing) == .nothing)
        #expect(NoProvider().removal(of: pool, observed: nothing) == .done)
        #expect(status.isReady)
        #expect(status.replicas == count)
        #expect(status.readyReplicas == count)
        #expect(status.message.hasPrefix(count == 1 ? "1 node counts" : "\(count) nodes count"))
    }

    @Test("the floor applies if a spec has no replicas")
    func floor() {
        let pool = AdmittedPool(
            key: ObjectKey(namespace: "n", name: "p"), uid: "u",
            spec: spec {
                $0.replicas = nil
                $0.floor = 2
            })
        let nothing = CapacityObservation(capabilities: ProviderCapabilities())
        #expect(NoProvider().status(of: pool, observed: nothing).replicas == 2)
    }

    @Test("a valid spec has no unavailable part")
    func available() {
        #expect(spec().unavailableParts.isEmpty)
        #expect(spec(Self.karpenter { _ in }).unavailableParts.isEmpty)
        #expect(
            spec {
                $0.provider.none = nil
                $0.provider.clusterAPI = ClusterAPIPool()
                $0.instanceType = "p5.48xlarge"
            }.unavailableParts.isEmpty)
        for span in ["Never", "720h", "1h30m"] {
            let parts = spec(Self.karpenter { $0.provider.karpenter?.expireAfter = span }).unavailableParts
            #expect(parts.isEmpty)
        }
    }

    static let unavailable: [(String, @Sendable (inout GPUNodePoolSpec) -> Void)] = [
        ("names no provider", { $0.provider.none = nil }),
        (
            "none and karpenter",
            {
                $0.instanceType = "p5.48xlarge"
                $0.provider.karpenter = KarpenterPool()
            }
        ),
        (
            "spec.instanceType is missing",
            {
                $0.provider.none = nil
                $0.provider.clusterAPI = ClusterAPIPool()
            }
        ),
        (
            "spec.instanceType is missing",
            {
                $0.provider.none = nil
                $0.provider.karpenter = KarpenterPool()
            }
        ),
        (
            "spec.labels must not set karpenter.sh/capacity-type",
            karpenter { $0.labels = ["karpenter.sh/capacity-type": "spot"] }
        ),
        ("spec.labels must not set interlock.dev/pool", karpenter { $0.labels = ["interlock.dev/pool": "another"] }),
        (
            "spec.labels must not set beta.kubernetes.io/instance-type",
            karpenter { $0.labels = ["beta.kubernetes.io/instance-type": "t3.small"] }
        ),
        (
            "requirements must not name node.kubernetes.io/instance-type",
            karpenter { $0.provider.karpenter?.requirements = [requirement("node.kubernetes.io/instance-type", ["x"])] }
        ),
        (
            "requirements must not name failure-domain.beta.kubernetes.io/region",
            karpenter {
                $0.provider.karpenter?.requirements = [requirement("failure-domain.beta.kubernetes.io/region", ["x"])]
            }
        ),
        (
            "has operator In and no values",
            karpenter { $0.provider.karpenter?.requirements = [requirement("kubernetes.io/arch", [])] }
        ),
        (
            "has operator Gt, which needs exactly one positive number",
            karpenter {
                var item = requirement("example.com/disks", ["many"])
                item.operator = .greater
                $0.provider.karpenter?.requirements = [item]
            }
        ),
        (
            "expireAfter is \"30 days\", which is not a duration",
            karpenter { $0.provider.karpenter?.expireAfter = "30 days" }
        ),
        (
            "terminationGracePeriod is \"Never\", which is not a duration",
            karpenter { $0.provider.karpenter?.terminationGracePeriod = "Never" }
        ),
        (
            "disruption.consolidateAfter is \"10\", which is not a duration",
            karpenter {
                var disruption = KarpenterDisruption()
                disruption.consolidateAfter = "10"
                $0.provider.karpenter?.disruption = disruption
            }
        ),
        (
            "has only one of schedule and duration",
            karpenter {
                var budget = DisruptionBudget()
                budget.schedule = "0 9 * * 1-5"
                var disruption = KarpenterDisruption()
                disruption.budgets = [budget]
                $0.provider.karpenter?.disruption = disruption
            }
        ),
    ]

    private static func requirement(_ key: String, _ values: [String]) -> NodeRequirement {
        var requirement = NodeRequirement()
        requirement.key = key
        requirement.values = values
        return requirement
    }

    private static func karpenter(
        _ change: @escaping @Sendable (inout GPUNodePoolSpec) -> Void
    ) -> @Sendable (inout GPUNodePoolSpec) -> Void {
        { spec in
            spec.provider.none = nil
            spec.provider.karpenter = KarpenterPool()
            spec.instanceType = "p5.48xlarge"
            change(&spec)
        }
    }

    @Test("each unavailable part has a message", arguments: unavailable)
    func unavailableParts(part: String, change: @Sendable (inout GPUNodePoolSpec) -> Void) {
        let parts = spec(change).unavailableParts
        #expect(parts.count == 1)
        #expect(parts.first?.contains(part) == true)
    }

    @Test("an analysis without steps is reported, because it would have no effect")
    func rollout() {
        var agent = AgentConfigSpec()
        #expect(agent.unavailableParts.isEmpty)
        agent.rollout = AgentRollout()
        agent.rollout?.analysis = RolloutAnalysis()
        #expect(agent.unavailableParts == ["spec.rollout.analysis has no effect without spec.rollout.steps; add steps"])
    }
}
