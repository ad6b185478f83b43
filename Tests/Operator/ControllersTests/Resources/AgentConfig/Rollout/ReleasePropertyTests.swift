import InterlockAPI
import KubeCore
import Providers
import Seeds
import Testing

@testable import Controllers

@Suite("Releases of an agent, in random order")
struct ReleasePropertyTests {
    @Test("no session gets a revision that failed or lacks an evaluation, and a halt gives nothing")
    func sequences() async throws {
        var seeds = SeededGenerator()
        print("ReleasePropertyTests seed \(seeds.seed)")
        var releases = 0
        var failures = 0
        // Some seeds need more than 40 walks to reach both ends often enough.
        for count in 0..<160 where count < 40 || releases < 40 || failures < 10 {
            var walk = try await Walk(seed: seeds.next())
            for _ in 0..<100 {
                try await walk.step()
                let fault = walk.fault()
                try #require(fault == nil, "seed \(seeds.seed): \(walk.log.joined(separator: "; "))")
            }
            releases += walk.releases
            failures += walk.failures
        }
        #expect(releases >= 40 && failures >= 10, "the sequences must reach both ends: \(releases), \(failures)")
    }
}

/// Random events, and a record of its own of what has passed and failed. It judges by the pointer.
private struct Walk {
    private var random: SeededGenerator
    private let bench: ReleaseBench
    private(set) var log: [String] = []
    private(set) var releases = 0
    private(set) var failures = 0
    private var passed: [String: Set<String>] = ["v1": ["p/tone", "p/tools"]]
    private var failed: Set<String> = []
    /// The last spec that all new sessions got.
    private var stable: AgentConfigSpec
    private var before: (pointer: [String: String], prompts: Set<String>, canary: Int)
    private var isRollback = false

    init(seed: UInt64) async throws {
        var random = SeededGenerator(seed: seed)
        let riskClass = RiskClass.allCases.randomElement(using: &random) ?? .advisory
        let bench = try await ReleaseBench(
            riskClass, rollout: Bool.random(using: &random) ? ReleaseBench.canary() : nil)
        self.random = random
        self.bench = bench
        stable = bench.agent.spec
        before = ([:], [], 0)
    }

    private mutating func pick<Value>(_ values: [Value]) -> Value {
        let value = values[Int.random(in: values.indices, using: &random)]
        log[log.count - 1] += " \(value)"
        return value
    }

    mutating func step() async throws {
        before = (bench.pointer.data, bench.prompts, Int(bench.pointer.data["weight"] ?? "") ?? 0)
        isRollback = false
        let prompts = ["v1", "v2", "v3", "v4"]
        log.append("")
        let event = pick([
            "edit", "edit", "edit", "edit", "result", "result", "result", "errors", "time", "time", "time", "time",
            "command", "halt", "restart",
        ])
        switch event {
        case "edit" where !bench.isHalted:
            var spec = bench.agent.spec
            switch pick(["prompt", "prompt", "prompt", "flag", "rollout", "class", "enabled"]) {
            case "prompt": spec.text = pick(prompts)
            case "flag": spec.setFlag(pick([0, 30, 100]))
            case "rollout":
                spec.rollout = [nil, ReleaseBench.canary(), ReleaseBench.canary(limit: 9)][pick([0, 1, 2])]
            case "class": spec.riskClass = pick(Array(RiskClass.allCases))
            default: spec.enabled = pick([true, true, true, false])
            }
            bench.admit { $0 = spec }
            // A halt can begin between the admission and the delivery.
            bench.isHalted = pick(Array(repeating: "", count: 11) + ["and halt"]) != ""
        case "result":
            let prompt = bench.agent.spec.text
            for name in ["p/tone", "p/tools"] {
                bench.results[prompt, default: [:]][name] = pick([true, true, true, false])
            }
        case "errors": bench.errors[bench.agent.spec.text] = pick([0, 5])
        case "time": bench.now = bench.now + .seconds(pick([30, 130, 400]))
        case "halt": bench.isHalted = pick([true, false, false, false])
        case "restart": try bench.restart()
        case "command": return try await command(pick(RolloutCommand.Verb.allCases))
        default: bench.isHalted = pick([true, false])
        }
        try await bench.reconcile()
    }

    private mutating func command(_ verb: RolloutCommand.Verb) async throws {
        let prompt = bench.maps[bench.rollout.revision]?.text ?? ""
        let phase = bench.rollout.phase
        if verb == .retry, phase == .rolledBack { failed.remove(prompt) }
        try await bench.command(verb)
        guard verb == .rollback, phase != .rolledBack, bench.rollout.phase == .rolledBack else { return }
        isRollback = true
        if let target = bench.maps[bench.pointer.data["stable"] ?? ""] { stable = target }
        if phase == .completed || prompt != stable.text { failed.insert(prompt) }
    }

    /// What the last event made wrong; nil if nothing.
    mutating func fault() -> String? {
        let failedBefore = failed.count
        for result in bench.seenResults {
            if result.hasPassed { passed[result.prompt, default: []].insert(result.evaluation) }
            // The stable prompt fails only for a higher class, and then lacks that evaluation.
            if !result.hasPassed, result.prompt != stable.text { failed.insert(result.prompt) }
        }
        let limit = stable.rollout?.analysis?.metrics.first?.max.map { Double($0.millionths) / 1_000_000 }
        for measured in bench.seenErrors where measured.value > limit ?? .infinity { failed.insert(measured.prompt) }
        bench.seenResults = []
        bench.seenErrors = []
        failures += failed.count - failedBefore
        let data = bench.pointer.data
        let riskClass = RiskClass(rawValue: data["riskClass"] ?? "") ?? .autonomous
        for spec in bench.served {
            if failed.contains(spec.text) { return "\(spec.text) has failed, and is served" }
            let isNew = !before.prompts.contains(spec.text)
            let strictest = max(spec.riskClass, riskClass, isNew ? stable.riskClass : .advisory)
            if !passed[spec.text, default: []].isSuperset(of: ReleaseBench.evaluations(of: strictest)) {
                return "\(spec.text) is served without the evaluations of \(strictest)"
            }
        }
        if bench.isHalted, let gift = gift(data, riskClass) { return "\(gift) during a halt" }
        guard let next = bench.maps[data["stable"] ?? ""] else { return "the pointer names no revision" }
        if next.text != stable.text {
            releases += 1
            if stable.rollout != nil, before.canary == 0 { return "\(next.text) skipped the steps" }
        }
        stable = next
        return nil
    }

    private func gift(_ data: [String: String], _ riskClass: RiskClass) -> String? {
        func percentage(_ data: [String: String]) -> Int {
            data["flags"].flatMap { Int($0.split(separator: " ")[1]) } ?? 0
        }
        if !isRollback, !bench.prompts.isSubset(of: before.prompts) { return "a new prompt" }
        if Int(data["weight"] ?? "") ?? 0 > before.canary { return "a larger share" }
        if percentage(data) > percentage(before.pointer) { return "a larger flag" }
        if data["enabled"] == "true", before.pointer["enabled"] == "false" { return "enabled" }
        return riskClass > RiskClass(rawValue: before.pointer["riskClass"] ?? "") ?? .advisory ? "a higher class" : nil
    }
}
