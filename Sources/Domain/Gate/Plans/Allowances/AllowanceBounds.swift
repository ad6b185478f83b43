import InterlockAPI
import JSON
import KubeCEL
import KubeCore
import Text

/// Compares one change with the rates, factors and ceilings of allowances.
struct AllowanceBounds {
    typealias Offer = AllowanceReview.Offer

    /// Without a `maxFactor`, the replicas can change by this factor. A change by this many replicas is always allowed.
    static let defaultScaleFactor: Int = 4
    static let defaultScaleStep: Int = 10

    struct Excess {
        /// Each follows the word `it`. Empty if the change is within the bounds.
        var reasons: [String] = []
        /// When an earlier action stops counting.
        var until: Timestamp?

        fileprivate mutating func add(_ found: [String], countedFrom earlier: History.Step? = nil) {
            guard !found.isEmpty else { return }
            reasons += found
            until = [until, earlier?.end(of: AllowanceReview.window)].compactMap(\.self).min()
        }
    }

    let change: DecodedChange
    let request: ChangeRequest
    let estimate: CostEstimate
    let context: GateContext

    /// An admitted request is already in the history and must not be counted twice.
    private var recent: History {
        (request.isAdmitted ? [] : context.commitments.operations).history.within(
            AllowanceReview.window, at: context.now)
    }

    /// - Parameter offers: all of them must be satisfied.
    func excess(of action: AllowedAction, _ fields: [FieldDifference], over offers: [Offer]) -> Excess {
        var excess = Excess()
        if action == .scale { checkFactor(of: fields, offers, &excess) }
        for offer in offers {
            excess.add(fields.compactMap { Self.excess(of: $0, as: action, over: offer) })
            if action == .exec, let command = ExecCommand(change.change),
                !offer.entry.allowance.commands.contains(where: command.matches)
            {
                let reason: String = command.hasInput ? "with standard input, unlike" : "other than"
                let listed: String = offer.entry.allowance.commands.prefix(8).map(\.shown).joined(separator: ", ")
                excess.add(["runs a command \(reason) those \(offer.source("commands")) (\(listed))"])
            }
            checkRate(of: action, offer, &excess)
            if [.create, .scale, .resume, .any].contains(action) {
                excess.add([exceededLease(of: offer)].compactMap(\.self))
            }
            excess.add(offer.entry.allowance.upTo.map { exceeded($0, of: offer) } ?? [])
        }
        return excess
    }

    /// Nil unless the change adds GPUs for longer than the allowance's lease. Renewals count from the first start.
    private func exceededLease(of offer: Offer) -> String? {
        guard let limit = offer.entry.allowance.lease, change.change.through == nil else { return nil }
        let lease: PlannedLease? = change.change.state.lease
        guard lease?.start == .renewed || request.addsGPUs(with: change.change, context.policies.workloadKinds) else {
            return nil
        }
        let source: String = "the \(limit) \(offer.source("lease"))"
        guard let lease else {
            return change.workload?.duration.map { $0 <= limit } == true ? nil : "has no end, unlike \(source)"
        }
        let earlier: Duration = lease.start == .renewed ? lease.since.map { context.now - $0 } ?? .zero : .zero
        guard lease.length.duration + earlier > limit.duration else { return nil }
        return
            "has a lease that \(lease.start == .renewed ? "lasts, with its earlier time," : "lasts") longer than \(source)"
    }

    // MARK: Rates

    func record(of action: AllowedAction) -> History.Step {
        var record = History.Step(.operation(action), by: request, at: context.now)
        record.countedKind = change.change.kind
        record.count = 1
        return record
    }

    private func checkRate(of action: AllowedAction, _ offer: Offer, _ excess: inout Excess) {
        guard let limit = offer.entry.allowance.maxPerHour else { return }
        let (entry, author) = (offer.entry, record(of: action))
        let own: History.Step? = recent.filter { step in
            guard case .operation(let earlier) = step.subject, step.hasRequester(of: author), !step.isOwnChange else {
                return false
            }
            let isHere: Bool = step.namespace == request.namespace
            return entry.allowance.actions.contains(earlier) && step.countedKind.map(entry.applies(to:)) != false
                && (isHere
                    || offer.policy.covers(
                        namespace: step.namespace, labels: context.commitments.namespaceLabels[step.namespace]))
        }.sum
        let inRequest: Int = request.changes.prefix { $0.name != change.change.name }.count { earlier in
            guard earlier.through == nil, entry.applies(to: earlier.kind) else { return false }
            let found = AllowedAction.all(in: DecodedChange(earlier), under: context.policies).map(\.action)
            return [.any, .setValue, .repair].contains(action)
                || found.contains(where: entry.allowance.actions.contains)
        }
        guard inRequest + (own?.count ?? 0) >= limit else { return }
        let name: String = entry.allowance.actions.count == 1 && action != .any ? "\(action.rawValue) " : ""
        excess.add(["exceeds the \(limit) \(name)operations per hour \(offer.source("maxPerHour"))"], countedFrom: own)
    }

    // MARK: Scaling

    func scaleRecords(of fields: [FieldDifference]) -> [History.Step] {
        fields.enumerated().map { index, field in
            var record = record(of: .scale)
            record.name = String("\(change.change.kind.rawValue)/\(change.change.target)\(field.path)".prefix(400))
            record.lowest = Self.replicas(field.from)
            record.highest = record.lowest
            record.addedReplicas = Self.replicas(field.to) - record.lowest
            record.count = index == 0 ? 1 : 0
            return record
        }
    }

    /// The factor counts from the sizes of the last hour, so that small steps do not add up to a large one.
    private func checkFactor(of fields: [FieldDifference], _ offers: [Offer], _ excess: inout Excess) {
        let factors = offers.compactMap { offer in offer.entry.allowance.maxFactor.map { (offer, $0.approximate) } }
        for (field, record) in zip(fields, scaleRecords(of: fields)) {
            let (old, new) = (Self.replicas(field.from), Self.replicas(field.to))
            let earlier: History.Step? = recent.filter(record.hasTarget).sum
            let start: Int = new > old ? min(old, earlier?.lowest ?? old) : max(old, earlier?.highest ?? old)
            let (small, large) = (max(1, min(start, new)), max(start, new))
            let scaling =
                "scales from \(start) to \(NumberText.count(new, "replica"))" + (start == old ? "" : " within an hour")
            var found: [String] = factors.filter { Double(large) > Double(small) * $1 }.map { offer, factor in
                "\(scaling), by more than the factor of \(factor.factorText) \(offer.source("maxFactor"))"
            }
            if factors.isEmpty, large > small * Self.defaultScaleFactor, large - small > Self.defaultScaleStep {
                let source: String = offers.first.map { " \($0.source("maxFactor")) by default" } ?? ""
                found = ["\(scaling), by more than the factor of \(Self.defaultScaleFactor)\(source)"]
            }
            excess.add(found, countedFrom: earlier)
        }
    }

    private static func replicas(_ value: JSONValue?) -> Int { max(0, Int(Int32(clamping: value?.integerValue ?? 0))) }

    // MARK: Single fields

    /// Nil if one field keeps the bounds of an allowance.
    private static func excess(of field: FieldDifference, as action: AllowedAction, over offer: Offer) -> String? {
        let bounds: Allowance = offer.entry.allowance
        switch action {
        case .scale:
            let (old, new, least) = (replicas(field.from), replicas(field.to), bounds.minReplicas ?? 1)
            if let most = bounds.maxReplicas, new > max(old, most) {
                return "scales to \(new) replicas, above the maximum of \(most) \(offer.source("maxReplicas"))"
            }
            guard new < min(old, least) else { return nil }
            return "scales to \(new) replicas, below the minimum of \(least) \(offer.source("minReplicas"))"
                + (bounds.minReplicas == nil ? " by default" : "")
        case .setImage:
            let (old, new) = (repository(of: field.from), repository(of: field.to))
            return old.utf8.elementsEqual(new.utf8) || bounds.repositories.matchesName(new)
                ? nil : "uses an image from a repository other than those \(offer.source("repositories"))"
        case .setResources:
            let (name, factor) = (FieldPath(field.path).steps.last ?? "", bounds.maxFactor?.approximate ?? 2)
            let ceiling: Double? =
                name == "cpu"
                ? bounds.upTo?.cpus?.approximate
                : name == "memory" ? amount(bounds.upTo?.memory.map(JSONValue.string)) : nil
            // A ceiling counts requests, and says nothing about a decrease, which can get the pods killed. A first limit is one.
            let isRequest: Bool = FieldPath(field.path).steps.dropLast().last == "requests"
            if let ceiling, bounds.maxFactor == nil, let new = amount(field.to),
                new >= amount(field.from) ?? (isRequest ? 0 : .infinity),
                new <= ceiling || isRequest
            {
                return nil
            }
            guard let old = amount(field.from), let new = amount(field.to) else {
                return "adds or removes a request or limit for \(name), which no factor can limit"
            }
            return max(old, new) > min(old, new) * factor * (1 + 1e-9)
                ? "changes \(name) by more than the factor of \(factor.factorText) \(offer.source("maxFactor"))" : nil
        default: return nil
        }
    }

    /// An image without its tag and digest. A colon before a slash belongs to the registry.
    static func repository(of image: JSONValue?) -> String {
        let name = (image?.stringValue ?? "").prefix { $0 != "@" }
        guard let colon = name.lastIndex(of: ":"), !name[colon...].contains("/") else { return String(name) }
        return String(name[..<colon])
    }

    /// Nil for what is missing or no quantity.
    static func amount(_ value: JSONValue?) -> Double? {
        guard let value else { return nil }
        do { return try Quantity(parsing: value.stringValue ?? value.text()).approximateDouble } catch { return nil }
    }
}

extension FixedDecimal {
    var approximate: Double { Double(millionths) / 1e6 }
}

extension Double {
    /// With at most three decimals.
    var factorText: String {
        let short: Double = (self * 1_000).rounded() / 1_000
        return Int(exactly: short).map(String.init) ?? "\(short)"
    }
}
