import InterlockAPI
import JSON
import KubeCore

extension VerdictGroup {
    package static let maximumSampleBytes: Int = 49_152
    package static let maximumPaths: Int = 12

    /// Whether a preview of a policy should evaluate a change again.
    package enum Replay: Sendable {
        case wanted
        /// Another group stands for the same change, or nothing was changed.
        case needless
        case impossible(because: String)
    }

    /// Completes a group that has its source, summary and verdict with the facts of the request, and with the ID that
    /// its repeats will have, too.
    ///
    /// - Parameter policies: those that gave the verdict.
    package mutating func describe(_ request: ChangeRequest, replay: Replay, under policies: PolicySet) {
        let masked = ChangeSample(of: request, under: policies)
        user = request.requester.map { Self.short($0) }
        agent = request.agent?.name
        summary = Self.short(summary)
        reason = reason.flatMap { $0.isEmpty ? nil : Self.short($0) }
        // The target of an autoscaler is listed only if it can lose something.
        changes = masked.request.changes.prefix(RequestedWrite.maximumInTask)
            .filter { $0.through == nil || $0.state.knownEffects?.found.isEmpty == false }
            .map { RecordedChange($0, under: policies) }
        rules = rules.filter { $0.decision >= .requireApproval }.prefix(8).map { rule in
            var rule: RuleVerdict = rule
            rule.message = Self.short(rule.message)
            rule.values = [:]
            rule.content = nil
            return rule
        }
        unenforcedPolicies = policies.policies.filter { !$0.isEnforced }.map(\.name).filter(
            rules.map(\.policy).contains)
        policy = request.changes.first { !$0.kind.isOwn }.flatMap { policies.counting($0, of: request) }
        policiesDigest = policies.digest(for: request)
        switch replay {
        case .needless: break
        case .impossible(let cause): omission = cause
        case .wanted where !masked.isEquivalent(to: request, under: policies):
            omission = "its size or its actions depend on values that are not recorded"
        case .wanted:
            let text: String = masked.json.text()
            if text.utf8.count <= Self.maximumSampleBytes {
                sample = text
            } else {
                omission = "it is too large to record"
            }
        }
        let causes: [String] = rules.isEmpty ? [reason ?? ""] : rules.map { "\($0.name) \($0.code ?? "")" }
        let content: JSONValue = [
            source.json, outcome.json, .bool(isAudited), causes.json, [grant ?? "", omission ?? ""].json,
            unenforcedPolicies.json, masked.identity,
        ]
        id = String(ContentDigest.sha256(content).suffix(16))
    }

    /// Counts scalars, because a single character can have any number of bytes.
    static func short(_ text: String, to limit: Int = 500) -> String {
        text.utf8.count <= limit ? text : String(text.unicodeScalars.prefix(limit - 1)) + "…"
    }
}

extension RecordedChange {
    fileprivate init(_ change: TargetChange, under policies: PolicySet) {
        self.init()
        let decoded = DecodedChange(change)
        kind = change.kind
        name = change.target
        if change.before != nil, change.operation != .delete, change.direct?.verb != .connect {
            paths = decoded.differences.prefix(VerdictGroup.maximumPaths).map { VerdictGroup.short($0.path, to: 200) }
        }
        // A task that is denied before its targets are read has no content.
        guard change.before != nil || change.after != nil || change.direct != nil, let known = change.state.knownEffects
        else { return }
        actions = AllowedAction.all(in: decoded, under: policies).map(\.action) + (known.isCleanup ? [.cleanup] : [])
        effects = known.found.map(\.effect) + decoded.gainedAccess(through: decoded.differences.map(\.path))
    }
}

extension PolicySet {
    /// Equal for two sets that enforce the same rules on a requester.
    func digest(for request: ChangeRequest) -> String {
        let contents: [String] = policies.filter { $0.isEnforced && $0.mayBeAbout(requesterOf: request) }.map {
            $0.name + $0.contentDigest
        }
        return String(ContentDigest.sha256(contents.json).suffix(16))
    }
}
