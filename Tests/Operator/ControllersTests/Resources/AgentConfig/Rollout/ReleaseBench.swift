import InterlockAPI
import JSON
import KubeCore
import Providers

@testable import Controllers

/// One agent, the decisions about its releases, and a cluster that is only values.
final class ReleaseBench: ReleaseFacts {
    var agent: AgentConfig
    var now = Timestamp(seconds: 1_800_000_000)
    var isHalted = false
    /// Whether the policy with the evaluations matches the agent, as by a label.
    var isMatched = true
    /// Whether an evaluation passes, by prompt and evaluation. Without an entry, there is no result yet.
    var results: [String: [String: Bool]] = [:]
    /// By prompt; 0 without an entry.
    var errors: [String: Double] = [:]
    /// The prompts for which Prometheus has no series.
    var withoutData: Set<String> = []
    private(set) var maps: [String: AgentConfigSpec] = [:]
    private(set) var pointer = AgentPointer([:])
    /// The results and values that decisions have asked for, with their prompts.
    var seenResults: [(prompt: String, evaluation: String, hasPassed: Bool)] = []
    var seenErrors: [(prompt: String, value: Double)] = []
    private var commands = 0

    /// With prompt v1, which has passed everything and is delivered.
    init(_ riskClass: RiskClass, rollout: AgentRollout? = nil) async throws {
        var spec = AgentConfigSpec()
        spec.riskClass = riskClass
        spec.rollout = rollout
        spec.text = "v1"
        agent = AgentConfig(metadata: ObjectMeta(name: "clerk", namespace: "depot"), spec: spec)
        results["v1"] = ["p/tone": true, "p/tools": true]
        try await edit { _ in }
        results = [:]
    }

    /// 10% for five minutes, and errors of at most `limit`.
    static func canary(limit: Int64 = 1, failureLimit: Int = 0) -> AgentRollout {
        var metric = RolloutMetric()
        metric.name = "errors"
        metric.prometheus.query = "errors{revision='$revision'}"
        metric.max = FixedDecimal(millionths: limit * 1_000_000)
        var rollout = AgentRollout()
        rollout.steps = [.weight(10), .pause(.minutes(5))]
        rollout.analysis = RolloutAnalysis()
        rollout.analysis?.metrics = [metric]
        rollout.analysis?.failureLimit = failureLimit
        return rollout
    }

    static func evaluations(of riskClass: RiskClass) -> [String] {
        switch riskClass {
        case .advisory: []
        case .changeMaking: ["p/tone"]
        case .autonomous: ["p/tone", "p/tools"]
        }
    }

    var rollout: AgentRolloutStatus { agent.status.rollout ?? AgentRolloutStatus() }

    /// The revisions that the pointer gives to any session, whenever it began.
    var served: [AgentConfigSpec] {
        let starts = (rollout.shares.compactMap(\.from) + [Timestamp(seconds: 0)]).map(\.description)
        let names = starts.flatMap { start in Self.sessions.map { pointer.revision(ofSession: $0, started: start) } }
        return Set(names).compactMap { maps[$0] }
    }

    var prompts: Set<String> { Set(served.map(\.text)) }

    /// The prompts of the sessions that begin now.
    var newPrompts: Set<String> {
        Set(Self.sessions.compactMap { maps[pointer.revision(ofSession: $0, started: now.description)]?.text })
    }

    /// The first session that a canary gets, and the last.
    private static let sessions = [0, 99].compactMap { bucket in
        (0..<10_000).lazy.map { "s\($0)" }.first { AgentPointer.bucket("clerk" + $0) == bucket }
    }

    func admit(_ change: (inout AgentConfigSpec) -> Void) {
        change(&agent.spec)
        agent.status.admit(agent.spec, broughtBy: nil, at: now)
    }

    func edit(_ change: (inout AgentConfigSpec) -> Void) async throws {
        admit(change)
        try await reconcile()
    }

    func command(_ verb: RolloutCommand.Verb) async throws {
        commands += 1
        let command = RolloutCommand(verb, revision: rollout.revision, at: Timestamp(seconds: Int64(commands)))
        agent.metadata.annotations[InterlockKey.rollout] = command.text
        try await reconcile()
    }

    func pass(minutes: Int) async throws {
        for _ in 0..<minutes {
            now = now + .seconds(60)
            try await reconcile()
        }
    }

    /// Only what the API server stores is left.
    func restart() throws { agent.status = try AgentConfigStatus(json: agent.status.json) }

    func reconcile() async throws {
        var blockers = ReleaseBlockers()
        blockers.halt = isHalted ? "halted" : nil
        blockers.disabled = agent.spec.enabled ? nil : "disabled"
        guard var release = AgentRelease(agent.spec, of: agent, blockers: blockers, facts: self, at: now) else {
            return
        }
        try await release.decide()
        release.record(in: &agent.status)
        let delivery = release.delivery
        agent.status.revision = release.newest.name
        maps[release.newest.name] = release.newest.spec
        let data = delivery.pointerMap.manifest["data"]?.objectValue ?? [:]
        pointer = AgentPointer(data.reduce(into: [:]) { $0[$1.key] = $1.value.stringValue })
    }

    func spec(ofRevision name: String) -> AgentConfigSpec? { maps[name] }
    func evaluations(of spec: AgentConfigSpec) -> [String] { isMatched ? Self.evaluations(of: spec.riskClass) : [] }
    func denial(of spec: AgentConfigSpec) -> String? { nil }

    func result(of evaluation: String, for rollout: AgentRolloutStatus, blocker: String?) -> EvaluationStatus? {
        var status = EvaluationStatus(name: evaluation)
        let prompt = (maps[rollout.revision] ?? agent.spec).text
        guard let hasPassed = results[prompt]?[evaluation] else { return status }
        seenResults.append((prompt, evaluation, hasPassed))
        status.phase = hasPassed ? .passed : .failed
        return status
    }

    func value(of metric: RolloutMetric, for revision: String) -> MeasuredValue {
        let prompt = (maps[revision] ?? agent.spec).text
        if withoutData.contains(prompt) { return .unknown("no series") }
        seenErrors.append((prompt, errors[prompt] ?? 0))
        return .known(errors[prompt] ?? 0)
    }
}

extension AgentConfigSpec {
    /// Of the prompt.
    var text: String {
        get { prompt?.text ?? "" }
        set {
            prompt = AgentPrompt()
            prompt?.text = newValue
        }
    }

    mutating func setFlag(_ percentage: Int) {
        var flag = FeatureFlag()
        flag.name = "maps"
        flag.percentage = percentage
        flags = [flag]
    }
}
