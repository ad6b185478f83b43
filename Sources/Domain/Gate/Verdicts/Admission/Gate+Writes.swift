import Findings
import InterlockAPI
import JSON

/// Why the controller writes on behalf of a task. The purpose decides which rules can stop the write; a halt stops
/// every write.
public enum WritePurpose: Sendable, Hashable {
    /// Applies an admitted change. Any rule that would deny the change now holds it instead.
    ///
    /// - Parameter past: policies whose freezes a break-glass overrides.
    case change(past: Set<String>)
    /// The sandbox of an admitted task.
    case sandbox(past: Set<String>)
    /// Restores the previous values. They were already in effect once, so freezes and scale-up rate limits do not
    /// apply.
    ///
    /// - Parameter tolerated: from `Gate.toleratedViolations`, at the admission.
    case rollback(tolerated: [String])
    /// Housekeeping that changes no target: ending a Job or sandbox, returning field ownership, or creating scheduled
    /// tasks.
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

/// Why a write is not made.
public enum WriteObjection: Sendable, Hashable {
    /// The write is delayed and can be retried later.
    case held(String)
    /// The write is refused, and a human has to decide what happens next.
    case refused(String)

    public var message: String {
        switch self {
        case .held(let message), .refused(let message): message
        }
    }
}

extension Gate {
    /// Why a write must not be made now; nil if it can be. Approvals are not checked again.
    public static func objection(to request: ChangeRequest, for purpose: WritePurpose, in context: GateContext)
        -> WriteObjection?
    {
        var request = request
        request.isAdmitted = true
        return objection(to: GateInput.choosingGrant(for: request, in: context), for: purpose)
    }

    /// - Parameter input: from `Snapshot.evaluate(admitted:)`.
    package static func objection(to input: GateInput, for purpose: WritePurpose) -> WriteObjection? {
        if case .change = purpose, let cause = input.lostGrant ?? input.earlierEnd {
            return .refused("\(cause); request the change again")
        }
        let holding = denials(of: input, past: purpose.emergencies).filter {
            purpose.isHeld(by: $0.kind)
        }
        if !holding.isEmpty { return .held(holding.map(\.message).joined(separator: "; ")) }
        guard case .rollback(let tolerated) = purpose else { return nil }
        if let objection = input.objectionToRestoring { return objection }
        let newer = violations(of: input.asked, \.after, in: input.context).filter {
            !tolerated.contains(digest(of: $0.violation))
                && !tolerated.contains(digest(of: EarlierDigests.violation(of: $0)))
        }
        return newer.isEmpty ? nil : .refused(newer.map(\.message).joined(separator: "; "))
    }

    /// The bounds that the targets already violate before the request. A rollback may return to that state, because
    /// doing so adds no new risk. See `docs/contributing/decisions/0005`.
    public static func toleratedViolations(before request: ChangeRequest, in context: GateContext) -> [String] {
        violations(of: request, \.before, in: context).map { digest(of: $0.violation) }
    }

    /// The same for some of the changes of an evaluated request.
    package static func toleratedViolations(before changes: [TargetChange], of input: GateInput) -> [String] {
        var part: ChangeRequest = input.asked
        part.changes = changes
        return toleratedViolations(before: part, in: input.context)
    }

    /// The rules that deny the state of the targets either before or after the request.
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

    private static func digest(of violation: JSONValue) -> String { String(ContentDigest.sha256(violation).suffix(16)) }
}
