import Gate
import InterlockAPI
import JSON
import KubeCore
import Seeds
import Testing

@Suite("Random policies, agents and changes")
struct PolicyPropertyTests {
    private typealias World = WriteWorld

    static let seeds: [UInt64] = (0..<12).map { _ in SeededGenerator().seed }

    private static let kinds = ["Deployment.apps", "Pod", "Node", "ConfigMap", "Secret", "GPUNodePool"]
    private static let limits = [
        "bounds: {maxGPUs: 6}", "bounds: {maxScaleStep: 9, scaleWindow: 0s}",
        "budget: {currency: USD, maxHourly: '70'}",
        "bounds: {serviceAccounts: {allow: [web]}}", "bounds: {images: {allow: ['example.com*']}}",
        "approvals: [{name: dear, when: 'cost.worstCase > 90.0', validFor: 10m, from: {groups: [a]}}]",
        "approvals: [{name: all, when: 'true', from: {groups: [a]}}]",
        "approvals: [{name: never, when: '1 == 2', validFor: 1m, from: {groups: [a]}}]",
        "rules: {validations: [{name: warn, expression: 'false', decision: Warn}]}",
        "rules: {validations: [{name: small, expression: 'object.spec.replicas < 6'}]}",
    ]

    private struct Source {
        var random: SeededGenerator

        mutating func pick<Value>(_ values: [Value]) -> Value { values[Int(random.next() % UInt64(values.count))] }
        mutating func some<Value>(_ values: [Value]) -> [Value] { values.filter { _ in pick([true, false]) } }

        mutating func match(namingAgents: Bool = true) -> [String] {
            let requester = namingAgents ? pick(["users: [bot]", "agents: {names: [one]}"]) : "users: ['b*']"
            return some(["namespaces: [\(pick(["shop", "dev", "shop, dev"]))]", requester])
                + pick([[], ["kinds: [\((some(kinds) + ["Job.batch"]).joined(separator: ", "))]"]])
        }

        /// The settings of routine operations, which both forms of a policy write alike.
        mutating func routine() -> [(action: String, settings: String)] {
            let scale = pick(["", ", maxReplicas: 5", ", maxFactor: '2'", ", minReplicas: 0", ", maxPerHour: 2"])
            let rate = pick(["", ", maxPerHour: 1", ", maxPerHour: 3"])
            return some([
                ("Scale", scale), ("Restart", rate), ("DeletePod", rate), ("SetImage", ""), ("Cordon", rate),
                ("SetResources", pick(["", ", maxFactor: '1.5'"])), ("PauseRollout", ", kinds: [Pod]"),
            ])
        }

        mutating func allowing() -> String {
            let more = some([
                "{actions: [Any], upTo: {hourly: '25'}}", "{actions: [Create, Reconfigure, Revert]}", "{kinds: [Node]}",
                "{serviceAccounts: [web]}",
            ])
            let entries = routine().map { "{actions: [\($0.action)]\($0.settings)}" } + more
            let allow = pick(["allow: [\(entries.joined(separator: ", "))]", "routine: [{operation: Restart}]"])
            let mode = pick(["Enforce", "Enforce", "Enforce", "Audit"])
            return "enforcement: \(mode), match: {\(match().joined(separator: ", "))}, \(allow)"
        }

        mutating func request(in world: World) -> ChangeRequest {
            let (old, gpus) = (pick([1, 2, 3, 4, 6]), pick([0, 0, 1, 2]))
            let writes: [ObjectWrite] =
                RoutineTests.examples.sorted { $0.key.rawValue < $1.key.rawValue }.map(\.value) + [
                    World.scale(from: old, to: old + pick([-1, 1, 2, 30]), gpus: gpus),
                    World.scale(from: old, to: old + 1, gpus: gpus), ObjectWrite(deleting: World.web()),
                    ObjectWrite(deleting: World.object("Secret", [:])),
                    ObjectWrite(from: World.web(), to: World.web(pod: ["serviceAccountName": "web"])),
                    ObjectWrite(
                        from: World.web(),
                        to: World.web(container: ["env": [["name": "LOG", "value": pick(["a", "b"])]]])),
                ]
            var request = world.request(pick(writes))
            if pick([0, 1, 2, 3]) == 0 {
                request.changes = [
                    Fixture.change(from: Fixture.pool(replicas: 6), to: Fixture.pool(replicas: pick([7, 8, 12])))
                ]
                request.changes[0].unapproved = pick([[], [UnapprovedStep(at: world.now, replicas: 3, floor: 0)]])
            }
            request.namespace = pick(["shop", "dev"])
            request.requester = pick(["bot", "bob"])
            request.agent?.name = pick(["one", "two"])
            request.agent?.isEnabled = pick([true, true, true, true, false])
            return request
        }
    }

    /// A warning stops nothing.
    private static func strictness(of request: ChangeRequest, in world: World) -> Decision {
        max(.warn, Gate.assess(request, in: world.context).verdict.decision)
    }

    @Test("a limit, a rule, or a policy on trial lets nothing more through", arguments: seeds)
    func restrictions(seed: UInt64) throws {
        var source = Source(random: SeededGenerator(seed: seed))
        var seen: Set<Decision> = []
        for round in 0..<12 {
            let specs = (0..<source.pick([1, 2, 3])).map { _ in source.allowing() }
            let policies = Dictionary(uniqueKeysWithValues: specs.enumerated().map { ("p\($0)", "{\($1)}") })
            let limit = source.pick(Self.limits)
            var added = policies
            switch source.pick([0, 1, 2]) {
            case 0: added["new"] = "{match: {\(source.match().joined(separator: ", "))}, allow: [], \(limit)}"
            case 1 where specs[0].contains("allow: ["): added["p0"] = "{\(specs[0]), \(limit)}"
            default:
                // It names no agent, so it is no audit.
                let match = source.match(namingAgents: false).joined(separator: ", ")
                let mode = source.pick(["Warn", "Audit"])
                added["new"] =
                    "{enforcement: \(mode), match: {\(match)}, \(limit)\(source.pick(["", ", allow: [{actions: [Any]}]"]))}"
            }
            var (before, after) = (try World(policies: policies), try World(policies: added))
            for step in 0..<25 {
                let request = source.request(in: before)
                let (old, new) = (Self.strictness(of: request, in: before), Self.strictness(of: request, in: after))
                try #require(new >= old, "seed \(seed), round \(round), step \(step): \(added)")
                if request.agent?.isEnabled == false { #expect(old == .deny, "seed \(seed)") }
                seen.insert(old)
                guard new == .warn else { continue }
                before.record(request)
                after.record(request)
            }
        }
        #expect(seen == [.warn, .requireApproval, .deny], "seed \(seed)")
    }

    /// `RecordedVerdictTests` compares the deprecated form with the verdicts that 0.3.0 gave.
    @Test("a policy in the deprecated form decides as its entries in allow do", arguments: seeds)
    func translation(seed: UInt64) throws {
        var source = Source(random: SeededGenerator(seed: seed))
        var seen: Set<Decision> = []
        for round in 0..<12 {
            // Only `allow` can open Secrets, so the deprecated form has no equivalent for that.
            let kinds = (source.some(Self.kinds.filter { $0 != "Secret" }) + ["Deployment.apps"]).withoutRepetition
                .joined(separator: ", ")
            let routine = source.routine()
            let value = "{field: Env, name: LOG, values: [a]}"
            let (hasValue, isWaived) = (source.pick([true, false]), source.pick([true, false, false]))
            let old =
                ["routine: [\(routine.map { "{operation: \($0.action)\($0.settings)}" }.joined(separator: ", "))]"]
                + (hasValue ? ["harmlessValues: [\(value)]"] : [])
                + (isWaived ? ["approvals: [{name: none, when: 'false'}]"] : [])
            // Matching a kind also allowed scaling it, within the defaults of Scale.
            let entries =
                ["{kinds: [\(kinds)]}"] + routine.map { "{actions: [\($0.action)]\($0.settings)}" }
                + (routine.contains { $0.action == "Scale" } ? [] : ["{actions: [Scale]}"])
                + (hasValue ? ["{actions: [SetValue], values: [\(value)]}"] : [])
                + (isWaived ? ["{actions: [Any]}"] : [])
            let common =
                "match: {kinds: [\(kinds)]}, "
                + source.pick(Self.limits.filter { $0.contains("maxGPUs") || $0.hasPrefix("rules") })
            var earlier = try World(policies: ["p": "{\(common), \(old.joined(separator: ", "))}"])
            var written = try World(policies: ["p": "{\(common), allow: [\(entries.joined(separator: ", "))]}"])
            for step in 0..<25 {
                let request = source.request(in: earlier)
                let (one, other) = (
                    Gate.assess(request, in: earlier.context), Gate.assess(request, in: written.context)
                )
                try #require(
                    one.verdict.decision == other.verdict.decision && one.plan.impact == other.plan.impact,
                    "seed \(seed), round \(round), step \(step): \(old), \(request.changes[0].changedPaths)")
                seen.insert(one.verdict.decision)
                guard one.verdict.decision <= .warn else { continue }
                earlier.record(request)
                written.record(request)
            }
        }
        #expect(seen.isSuperset(of: [.requireApproval, .deny]) && seen.count > 2, "seed \(seed)")
    }
}
