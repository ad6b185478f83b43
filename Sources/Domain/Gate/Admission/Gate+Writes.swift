import InterlockAPI
import JSON

/// Why the controller writes for a task. It decides which rules can stop the write; a halt stops all.
public enum WritePurpose: Sendable, Hashable {
    /// An admitted change. Everything that would deny it now holds it.
    ///
    /// - Parameter past: policies whose freezes a break-glass overrides.
    case change(past: Set<String>)
    /// The sandbox of an admitted task.
    case sandbox(past: Set<String>)
    /// The earlier values. They were in effect before, so freezes and the pace of growth do not count.
    ///
    /// - Parameter tolerated: from `Gate.toleratedViolations`, at the admission.
    case rollback(tolerated: [String])
    /// What changes no target: the end of a Job or sandbox, the owners of fields, the tasks of a schedule.
    case upkeep
}

extension WritePurpose {
    fileprivate var emergencies: Set<String> {
        switch self {
        case .change(let past), .sandbox(let past): past
        case .rollback, .upkeep: []
        }
    }

    fileprivate func isHeld(by kind: RuleKind) -> Bool {
        switch self {
        case .change: true
        case .sandbox: [.halt, .invalidPolicy, .freeze, .warmPool].contains(kind)
        case .rollback:
            [.halt, .invalidPolicy, .closedTarget, .gpuTotal, .unknownWorkload].contains(kind) || kind.isBudget
        case .upkeep: kind == .halt
        }
    }
}

/// Why a write does not happen.
public enum WriteObjection: Sendable, Hashable {
    /// It may happen later.
    case held(String)
    /// A person has to decide.
    case refused(String)

    public var message: String {
        switch self {
        case .held(let message), .refused(let message): message
        }
    }
}

extension Gate {
    /// What speaks against a write now; nil if it may happen. It does not ask for approvals again.
    public static func objection(to request: ChangeRequest, for purpose: WritePurpose, in context: GateContext)
        -> WriteObjection?
    {
        let holding = denials(of: request, past: purpose.emergencies, in: context).filter {
            purpose.isHeld(by: $0.kind)
        }
        if !holding.isEmpty { return .held(holding.map(\.message).joined(separator: "; ")) }
        guard case .rollback(let tolerated) = purpose else { return nil }
        let newer = violations(of: request, \.after, in: context).filter { !tolerated.contains(digest(of: $0)) }
        return newer.isEmpty ? nil : .refused(newer.map(\.message).joined(separator: "; "))
    }

    /// The bounds that the targets violate before the request. A rollback may return to that, because it is no new risk.
    public static func toleratedViolations(before request: ChangeRequest, in context: GateContext) -> [String] {
        violations(of: request, \.before, in: context).map(digest)
    }

    /// The rules that deny what the targets are on one side of the request.
    private static func violations(
        of request: ChangeRequest, _ side: KeyPath<TargetChange, JSONValue?>, in context: GateContext
    ) -> [RuleVerdict] {
        var unchanged = request
        unchanged.changes = request.changes.compactMap { change in
            guard let spec = change[keyPath: side] else { return nil }
            var same = change
            same.operation = .apply
            same.before = spec
            same.after = spec
            return same
        }
        let input = GateInput(unchanged, in: context)
        return context.policies.policies.filter { $0.enforcement == .enforce }
            .compactMap { PolicyScope($0, of: input) }.flatMap { PolicyReview(ofAdmitted: $0, input).rules }
    }

    private static func digest(of verdict: RuleVerdict) -> String {
        let parts: JSONValue = [.string(verdict.policy), .string(verdict.rule), .string(verdict.message)]
        return String(ContentDigest.sha256(parts).suffix(16))
    }
}
