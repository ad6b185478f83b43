import InterlockAPI
import JSON
import KubeCEL
import KubeCore
import Text

/// The routine operations of one change, checked against the policies that allow them.
///
/// One matching policy is enough to make an operation routine, but the bounds of every policy that lists it must be
/// satisfied.
struct RoutineReview: Sendable {
    /// Without a `maxFactor`, the replicas can change by this factor. A change by this many replicas is always allowed.
    static let defaultScaleFactor: Int = 4
    static let defaultScaleStep: Int = 10
    /// How long operations count against rates and scale factors.
    static let window: DurationString = .hours(1)

    let operations: [(operation: RoutineOperation, fields: [FieldDifference])]
    /// The paths of the fields that a policy lists as routine or as harmless.
    private(set) var covered: Set<String> = []
    /// The bounds that the change exceeds. Each follows the word `it`.
    private(set) var excess: [String] = []
    /// What the ledger remembers if the change is admitted without approval.
    private(set) var records: [History.Step] = []
    /// When an earlier operation stops counting against an exceeded bound.
    private(set) var until: Timestamp?
    private var ruled: Set<RoutineOperation> = []

    private typealias Rule = (policy: String, bounds: RoutineRule)

    init(_ decoded: DecodedChange, of request: ChangeRequest, in context: GateContext) {
        let change = decoded.change
        operations = RoutineOperation.all(in: decoded, context.policies.workloadKinds)
        let policies = context.policies.policies.filter {
            $0.isEnforced && !($0.content.routine.isEmpty && $0.content.harmlessValues.isEmpty) && $0.problems.isEmpty
                && $0.answer(for: change, of: request) == .surely
        }
        let harmless = policies.flatMap(\.content.harmlessValues)
        if change.kind != .configMap || change.direct != nil {
            covered = Set(decoded.differences.filter { field in harmless.contains { $0.covers(field) } }.map(\.path))
        }
        // An admitted request is already in the history and must not be counted twice.
        let recent = (request.isAdmitted ? [] : context.commitments.operations).history.within(
            Self.window, at: context.now)
        for (operation, fields) in operations {
            let rules: [Rule] = policies.flatMap { policy in
                policy.content.routine
                    .filter { $0.operation == operation && ($0.kinds.isEmpty || $0.kinds.contains(change.kind)) }
                    .map { (policy.name, $0) }
            }
            var record = History.Step(.operation(operation), by: request, at: context.now)
            record.count = 1
            if operation == .scale {
                reviewScale(fields, of: change, rules, record, recent)
            } else if rules.contains(where: { $0.bounds.maxPerHour != nil }) {
                records.append(record)
            }
            guard !rules.isEmpty else { continue }
            ruled.insert(operation)
            covered.formUnion(fields.map(\.path))
            for rule in rules {
                excess += fields.compactMap { Self.excess(of: $0, over: rule) }
                reviewRate(rule, record, recent, in: request, at: change, context)
            }
        }
        excess = excess.withoutRepetition
    }

    func hasRule(for operation: RoutineOperation) -> Bool { ruled.contains(operation) }

    /// The operation that is all of the change; nil if it has several, or other fields, too.
    func onlyOperation(of change: DecodedChange) -> RoutineOperation? {
        guard operations.count == 1, let (operation, fields) = operations.first else { return nil }
        return operation == .deletePod || fields.count == change.differences.count ? operation : nil
    }

    private mutating func reviewRate(
        _ rule: Rule, _ record: History.Step, _ recent: History, in request: ChangeRequest, at change: TargetChange,
        _ context: GateContext
    ) {
        guard let limit = rule.bounds.maxPerHour else { return }
        let operation: RoutineOperation = rule.bounds.operation
        let own: History.Step? = recent.filter { $0.subject == record.subject && $0.hasRequester(of: record) }.sum
        let inRequest = request.changes.prefix { $0.name != change.name }.count { earlier in
            RoutineOperation.all(in: DecodedChange(earlier), context.policies.workloadKinds)
                .contains { $0.operation == operation }
        }
        guard inRequest + (own?.count ?? 0) >= limit else { return }
        excess.append(
            "exceeds the \(limit) \(operation.rawValue) operations per hour that policy \(rule.policy) allows")
        note(endOf: own)
    }

    /// The factor counts from the sizes of the last hour, so that small steps do not add up to a large one.
    private mutating func reviewScale(
        _ fields: [FieldDifference], of change: TargetChange, _ rules: [Rule], _ template: History.Step,
        _ recent: History
    ) {
        for (index, field) in fields.enumerated() {
            let (old, new) = (Self.replicas(field.from), Self.replicas(field.to))
            var record = template
            record.name = String("\(change.kind.rawValue)/\(change.target)\(field.path)".prefix(400))
            record.lowest = old
            record.highest = old
            record.count = index == 0 ? 1 : 0
            records.append(record)
            let earlier: History.Step? = recent.filter(record.hasTarget).sum
            let start: Int = new > old ? min(old, earlier?.lowest ?? old) : max(old, earlier?.highest ?? old)
            let (small, large) = (max(1, min(start, new)), max(start, new))
            let scaling =
                "scales from \(start) to \(NumberText.count(new, "replica"))" + (start == old ? "" : " within an hour")
            let factors = rules.compactMap { rule in rule.bounds.maxFactor.map { (policy: rule.policy, factor: $0) } }
            var found = factors.filter { Double(large) > Double(small) * $0.factor.approximate }.map {
                "\(scaling), by more than the factor of \($0.factor.approximate.factorText) that policy \($0.policy) allows"
            }
            if factors.isEmpty, large > small * Self.defaultScaleFactor, large - small > Self.defaultScaleStep {
                found = ["\(scaling), by a factor of more than \(Self.defaultScaleFactor)"]
            }
            if !found.isEmpty { note(endOf: earlier) }
            excess += found
        }
    }

    private mutating func note(endOf sum: History.Step?) {
        until = [until, sum?.end(of: Self.window)].compactMap(\.self).min()
    }

    private static func replicas(_ value: JSONValue?) -> Int { max(0, Int(Int32(clamping: value?.integerValue ?? 0))) }

    /// Nil if one field keeps the bounds of a rule.
    private static func excess(of field: FieldDifference, over rule: Rule) -> String? {
        let allowed = "that policy \(rule.policy) allows"
        switch rule.bounds.operation {
        case .scale:
            let (old, new, least) = (replicas(field.from), replicas(field.to), rule.bounds.minReplicas ?? 1)
            if let most = rule.bounds.maxReplicas, new > max(old, most) {
                return "scales to \(new) replicas, above the maximum of \(most) \(allowed)"
            }
            return new < min(old, least) ? "scales to \(new) replicas, below the minimum of \(least) \(allowed)" : nil
        case .setImage:
            let (old, new) = (repository(of: field.from), repository(of: field.to))
            return old.utf8.elementsEqual(new.utf8) || rule.bounds.repositories.matchesName(new)
                ? nil : "uses an image from a repository other than those \(allowed)"
        case .setResources:
            let (name, factor) = (FieldPath(field.path).steps.last ?? "", rule.bounds.maxFactor?.approximate ?? 2)
            guard let old = amount(field.from), let new = amount(field.to) else {
                return "adds or removes a request or limit for \(name), which no factor can limit"
            }
            return max(old, new) > min(old, new) * factor * (1 + 1e-9)
                ? "changes \(name) by more than the factor of \(factor.factorText) \(allowed)" : nil
        default: return nil
        }
    }

    /// An image without its tag and digest. A colon before a slash belongs to the registry.
    private static func repository(of image: JSONValue?) -> String {
        let name = (image?.stringValue ?? "").prefix { $0 != "@" }
        guard let colon = name.lastIndex(of: ":"), !name[colon...].contains("/") else { return String(name) }
        return String(name[..<colon])
    }

    /// Nil for what is missing or no quantity.
    private static func amount(_ value: JSONValue?) -> Double? {
        guard let value else { return nil }
        do { return try Quantity(parsing: value.stringValue ?? value.text()).approximateDouble } catch { return nil }
    }
}

extension FixedDecimal {
    fileprivate var approximate: Double { Double(millionths) / 1e6 }
}

extension Double {
    fileprivate var factorText: String { self == rounded() ? "\(Int(self))" : "\(self)" }
}
