import CEL
import InterlockAPI
import JSON
import KubeCore
import Synchronization

/// The values of one request for the expressions of all policies, and which of them are not known.
final class RuleFacts: Sendable {
    /// A value that is not known, with the reason.
    struct Gap: Sendable {
        var attribute: Attribute
        var reason: String
    }

    let targets: [RuleTarget]
    private let plan: Value
    private let task: Value
    private let agent: Value
    private let namespace: Value
    private let requester: Value
    private let gaps: [Gap]
    private let summedEstimate: CostEstimate

    private struct Shared {
        let subject: RuleSubject
        let window: Int64
        let activation: Activation
    }

    // A mutex is needed because lazy CEL variables capture this object, which must be Sendable.
    private let shared = Mutex<[Shared]>([])
    /// A Terraform plan has thousands of changes, and their values are not worth the memory.
    private static let mostShared: Int = 64

    /// - Parameter summedEstimate: with the recent steps without approval. Expressions see this one.
    init(
        _ request: ChangeRequest, changes: [DecodedChange], impacts: [Impact], impact: Impact, estimate: CostEstimate,
        summedEstimate: CostEstimate
    ) {
        self.summedEstimate = summedEstimate
        targets = changes.map { RuleTarget($0, of: request) }
        let planned: [JSONValue] = zip(request.changes, impacts).map { change, impact in
            [
                "name": .string(change.name), "kind": .string(change.kind.rawValue), "target": .string(change.target),
                "operation": .string(change.operation.rawValue), "impact": .string(impact.rawValue),
            ]
        }
        let evictions = request.changes.compactMap(\.evictions)
        let evicted: JSONValue = [
            "nodes": evictions.reduce(0) { $0 + $1.nodes }.json, "gpus": evictions.reduce(0) { $0 + $1.gpus }.json,
            "namespaces": Set(evictions.flatMap(\.namespaces)).sorted().json,
        ]
        let owners: [JSONValue] = changes.flatMap { change in
            change.owners.map { owner -> JSONValue in
                [
                    "change": .string(change.change.name), "manager": .string(owner.manager),
                    "tool": .string(owner.tool ?? ""), "restores": owner.restores.json, "fields": owner.paths.json,
                ]
            }
        }
        let effects: [PlannedEffect.Kind] = changes.flatMap { change -> [PlannedEffect.Kind] in
            let other: PlannedEffect.Kind = change.change.direct?.verb == .connect ? .accessGained : .unknown
            return change.harms.map(\.type) + (change.unlisted.isEmpty ? [] : [other])
        }
        plan = Value([
            "effects": effects.withoutRepetition.json,
            "impact": .string(impact.rawValue),
            "changes": .array(planned),
            "evictions": evicted,
            "owners": .array(owners),
        ])
        task = Value(request.task ?? .null)
        agent = Value(Self.document(of: request.agent))
        var metadata: JSONObject = ["name": .string(request.namespace)]
        metadata["labels"] = request.namespaceLabels?.json
        namespace = Value(["apiVersion": "v1", "kind": "Namespace", "metadata": .object(metadata)])
        var user = JSONObject()
        user["username"] = request.requester.map(JSONValue.string)
        user["groups"] = request.requesterGroups?.json
        requester = Value(.object(user))
        gaps = Self.gaps(of: request, estimate)
    }

    /// An activation that is built once and shared by all policies that have no variables and do not read their budget.
    func sharedActivation(of subject: RuleSubject, window: DurationString) -> Activation {
        let milliseconds = window.milliseconds
        return shared.withLock { shared in
            if let known = shared.firstIndex(where: { $0.subject == subject && $0.window == milliseconds }) {
                return shared[known].activation
            }
            let activation = activation(of: subject, window: window, in: RuleEnvironment.base)
            if shared.count == Self.mostShared { shared.removeLast() }
            shared.append(Shared(subject: subject, window: milliseconds, activation: activation))
            return activation
        }
    }

    /// How many activations the policies share.
    var sharedCount: Int { shared.withLock { $0.count } }

    /// The values for one machine of one change. The evaluator adds those of its policy.
    ///
    /// - Parameter window: for the worst case of the cost.
    func activation(of subject: RuleSubject, window: DurationString, in environment: Environment)
        -> Activation
    {
        let target = targets[subject.change].view(ofMachine: subject.machine)
        var activation = Activation(environment)
        activation["cost"] = RuleCost.value(summedEstimate, window: window)
        activation["object"] = target.object
        activation["oldObject"] = target.oldObject
        activation["plan"] = plan
        activation["task"] = task
        activation["agent"] = agent
        activation["namespaceObject"] = namespace
        activation["requester"] = requester
        for gap in gaps + target.gaps { activation.setUnknown(gap.attribute) }
        return activation
    }

    func reason(for unknown: UnknownValue, of target: RuleTarget.View) -> String {
        let known = (gaps + target.gaps).first { gap in
            unknown.attributes.contains { attribute in
                attribute.variable == gap.attribute.variable
                    && zip(attribute.path, gap.attribute.path).allSatisfy { $0 == $1 }
            }
        }
        return known?.reason ?? "\(unknown.attributes.first?.description ?? "a value that it needs") is unknown"
    }

    /// Whether a missing field belongs to targets of another kind.
    func isForeign(_ missing: Attribute?, toChange index: Int) -> Bool {
        guard let missing, missing.variable == "object" || missing.variable == "oldObject" else { return false }
        if missing.path == [.field(RuleTarget.gpus)] { return targets[index].kind != .gpuNodePool }
        guard missing.path.count > 1, missing.path[0] == .field("spec"), case .field(let name) = missing.path[1] else {
            return false
        }
        return !targets[index].kind.hasSpecField(name) && TargetKind.allCases.contains { $0.hasSpecField(name) }
    }

    /// Whether a field is missing because the change deletes the object.
    func isGone(_ missing: Attribute?, inChange index: Int) -> Bool {
        targets[index].isDeleted && missing?.variable == "object"
    }

    private static func document(of agent: RequestingAgent?) -> JSONValue {
        guard let agent else { return .null }
        var document: JSONObject = [
            "name": .string(agent.name), "riskClass": .string(agent.riskClass.rawValue),
            "enabled": .bool(agent.isEnabled),
        ]
        document["labels"] = agent.labels?.json
        document["spec"] = agent.spec
        return .object(document)
    }

    private static func gaps(of request: ChangeRequest, _ estimate: CostEstimate) -> [Gap] {
        var gaps: [Gap] = []
        if !estimate.isKnown { gaps.append(Gap(attribute: Attribute("cost"), reason: "the cost is unknown")) }
        let evictions = request.changes.compactMap(\.evictions)
        if evictions.contains(where: { $0.unknown != nil || $0.namespaces.count >= PlannedEvictions.maximumNames }) {
            gaps.append(
                Gap(
                    attribute: Attribute("plan", [.field("evictions"), .field("namespaces")]),
                    reason: "the pods that the change evicts are not all known"))
        }
        if request.requester == nil {
            gaps.append(
                Gap(
                    attribute: Attribute("requester", [.field("username")]),
                    reason: "the requester is unknown"))
        }
        if request.requesterGroups == nil {
            gaps.append(
                Gap(
                    attribute: Attribute("requester", [.field("groups")]),
                    reason: "the requester's groups are unknown"))
        }
        if request.namespaceLabels == nil {
            gaps.append(
                Gap(
                    attribute: Attribute("namespaceObject", [.field("metadata"), .field("labels")]),
                    reason: "namespace \(request.namespace) is unknown"))
        }
        return gaps
    }
}
