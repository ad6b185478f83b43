import InterlockAPI
import JSON
import KubeCore

/// The failures that Karpenter reports only in events.
///
/// Whoever may write events in the namespace `default` can forge one. So a warning never removes a node or frees money,
/// and its text is not repeated.
enum KarpenterWarning: String, CaseIterable {
    /// It regards the NodePool.
    case noMatchingMachine = "NoCompatibleInstanceTypes"
    /// It regards a NodeClaim, which Karpenter deletes at once.
    case noCapacity = "InsufficientCapacityError"

    /// Karpenter repeats a warning while its cause lasts and pods wait.
    static let lifetime = Duration.seconds(600)

    /// The latest warning about a NodePool, unless a machine has started or a change was admitted since.
    static func latest(for pool: AdmittedPool, _ observed: CapacityObservation) -> KarpenterWarning? {
        guard let now = observed.now, let name = observed.target?[path: "metadata", "name"]?.stringValue else {
            return nil
        }
        let launched = observed.machines.filter { $0[path: "status", "providerID"]?.stringValue?.isEmpty == false }
        // Events have whole seconds.
        let admitted = pool.admittedAt?.withoutFraction
        let start =
            (launched.map { ProviderConditions.created($0) + .seconds(1) } + [admitted, now + (.zero - lifetime)])
            .compactMap(\.self).max()
        return observed.warnings.compactMap { event -> (warning: KarpenterWarning, at: Timestamp)? in
            guard let warning = event["reason"]?.stringValue.flatMap(Self.init), warning.nodePool(of: event) == name,
                let time = time(of: event), start.map({ $0 <= time }) ?? true, time <= now + .seconds(60)
            else { return nil }
            return (warning, time)
        }.max { $0.at < $1.at }?.warning
    }

    /// A NodeClaim has the name of its NodePool, and a suffix.
    fileprivate func nodePool(of event: JSONValue) -> String? {
        guard let name = event[path: "regarding", "name"]?.stringValue else { return nil }
        return self == .noMatchingMachine ? name : name.lastIndex(of: "-").map { String(name[..<$0]) }
    }

    private static func time(of event: JSONValue) -> Timestamp? {
        [event[path: "series", "lastObservedTime"], event["deprecatedLastTimestamp"], event["eventTime"]]
            .compactMap { $0?.stringValue.flatMap(Timestamp.init(parsing:)) }.max()
    }

    /// The reason of the pool's condition.
    var reason: String {
        self == .noCapacity ? ConditionReason.insufficientCapacity : ConditionReason.noCompatibleInstanceTypes
    }

    func message(for pool: AdmittedPool) -> String {
        let spec = pool.spec
        let place = spec.zones.isEmpty ? spec.region : spec.zones.joined(separator: " or ")
        let bought = spec.allCapacityTypes.map(\.karpenterValue).joined(separator: " or ")
        let machine = "\(bought) \(spec.instanceType ?? "instance") in \(place)"
        let settings = spec.isReference ? "the NodePool's" : "the pool's instanceType, zones or"
        return switch self {
        case .noMatchingMachine:
            "Karpenter finds no \(machine) (event \(rawValue)); correct \(settings) requirements"
        case .noCapacity:
            "the cloud currently has no capacity for \(machine) (event \(rawValue)); wait, or use another zone or instance type"
        }
    }
}

extension KarpenterProvider {
    public static func target(ofWarning event: JSONValue) -> ResourceReference? {
        let name = event["reason"]?.stringValue.flatMap(KarpenterWarning.init)?.nodePool(of: event)
        return name.map { ResourceReference(kind: .nodePool, key: ObjectKey(name: $0)) }
    }
}
