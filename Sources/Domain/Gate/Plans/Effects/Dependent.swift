import InterlockAPI
import JSON
import KubeCore

/// An object that the garbage collector deletes with a target, because a chain of owner references leads to that.
struct Dependent {
    /// How it belongs to its owner.
    enum Tie {
        /// The owner's controller has made it for the owner, as with the pods of a Job.
        case managed
        /// A running Job or pod has started it, as Spark's driver starts executors.
        case spawned
        case foreign
    }

    let kind: TargetKind
    let object: JSONValue
    let tie: Tie
    /// The name of the target's pod that it goes with; nil if only the deletion of the target reaches it.
    let pod: String?
    /// Whether it is the target, or is managed by a part of it.
    let isPart: Bool
    /// Whether an operator manages it or its owners. An operator can make a workload of any kinds.
    private let isOfOperator: Bool

    /// What the built-in controllers make.
    private static let managedKinds: [TargetKind: TargetKind] = [
        .deployment: .replicaSet, .replicaSet: .pod, .statefulSet: .pod, .daemonSet: .pod, .cronJob: .job, .job: .pod,
    ]

    var name: String { EffectSearch.name(of: object) }
    var title: String { "\(kind.name) \(name)" }
    var isFinished: Bool { object.isFinishedJob || PodView(object).isFinished }

    /// - Parameter objects: of the target's namespace.
    /// - Returns: owners before their dependents, and without those that are already being deleted.
    static func all(of change: TargetChange, among objects: [(TargetKind, JSONValue)], _ kinds: WorkloadKinds)
        -> [Dependent]
    {
        var owned: [String: [(kind: TargetKind, object: JSONValue, isController: Bool)]] = [:]
        for (kind, object) in objects where object[path: "metadata", "deletionTimestamp"] == nil {
            for owner in object.owners { owned[owner.uid, default: []].append((kind, object, owner.isController)) }
        }
        let target: JSONValue = [
            "metadata": ["name": .string(change.target), "uid": .string(change.targetUID ?? "")],
            "spec": change.before ?? [:], "status": change.state.status ?? [:],
        ]
        var all: [Dependent] = [
            Dependent(kind: change.kind, object: target, tie: .managed, pod: nil, isPart: true, isOfOperator: false)
        ]
        // Owner references can form a cycle.
        var (seen, next): (Set<String>, Int) = ([target.objectUID], 0)
        while next < all.count {
            let owner: Dependent = all[next]
            for child in owned[owner.object.objectUID] ?? [] where seen.insert(child.object.objectUID).inserted {
                all.append(owner.dependent(child.kind, child.object, isController: child.isController, kinds))
            }
            next += 1
        }
        return Array(all.dropFirst())
    }

    private func dependent(_ childKind: TargetKind, _ child: JSONValue, isController: Bool, _ kinds: WorkloadKinds)
        -> Dependent
    {
        let isOperator: Bool =
            isOfOperator || (kinds.mayRunPods(kind) && kind != .pod && Self.managedKinds[kind] == nil)
        var tie: Tie = .foreign
        if childKind == .claim {
            if hasEphemeralVolume(named: EffectSearch.name(of: child)) { tie = .managed }
        } else if isController, isOperator || Self.managedKinds[kind] == childKind {
            tie = .managed
        } else if childKind == .pod, [.pod, .job].contains(kind), isPart, !isFinished {
            tie = .spawned
        }
        return Dependent(
            kind: childKind, object: child, tie: tie,
            pod: pod ?? (isPart && childKind == .pod && tie == .managed ? EffectSearch.name(of: child) : nil),
            isPart: isPart && tie != .foreign,
            isOfOperator: isOperator && tie == .managed)
    }

    private func hasEphemeralVolume(named claim: String) -> Bool {
        let volumes: [JSONValue] = kind == .pod ? object[path: "spec", "volumes"]?.arrayValue ?? [] : []
        return volumes.contains { $0["ephemeral"] != nil && claim == "\(name)-\($0["name"]?.stringValue ?? "")" }
    }
}
