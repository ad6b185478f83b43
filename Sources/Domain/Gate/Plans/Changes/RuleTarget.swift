import CEL
import InterlockAPI
import JSON
import KubeCore

/// The target of one change as expressions see it. They see a mixed pool as one pool for each of its machines.
struct RuleTarget: Sendable {
    /// `object` and `oldObject` for one machine.
    struct View: Sendable {
        var object: Value
        var oldObject: Value
        var gaps: [RuleFacts.Gap]
    }

    /// An extra key next to a pool's spec, with the most GPUs that the pool can have.
    static let gpus: String = "gpus"

    let kind: TargetKind
    let isDeleted: Bool
    /// Not empty. Every target but a mixed pool has one entry, without machines.
    let machines: [MachineChange.Pair]
    private let choices: MachineChange?
    private let after: JSONValue
    private let before: JSONValue
    private let gaps: [RuleFacts.Gap]

    init(_ decoded: DecodedChange, of request: ChangeRequest) {
        let change = decoded.change
        func document(
            _ spec: JSONValue?, pool: GPUNodePoolSpec?, orLarger other: Int? = nil, _ annotations: [String: String]
        ) -> JSONValue {
            guard let spec else { return .null }
            var metadata: JSONObject = [
                "name": .string(change.target), "namespace": .string(request.namespace), "labels": change.labels.json,
            ]
            metadata["uid"] = change.targetUID.map(JSONValue.string)
            // Other annotations can contain secrets, which the message of a rule would publish.
            metadata["annotations"] = annotations[ObjectManagers.argoTracking].map {
                [ObjectManagers.argoTracking: $0].json
            }
            var document: JSONValue = [
                "apiVersion": .string(change.apiVersion ?? "\(InterlockGroup.name)/\(InterlockGroup.version)"),
                "kind": .string(change.kind.name), "metadata": .object(metadata), change.kind.contentField: spec,
            ]
            guard let pool else { return document }
            // The size that bounds count, also without `replicas`.
            let size = max(pool.desiredReplicas, other ?? .min)
            document["spec"]?["replicas"] = size.json
            document[Self.gpus] = .integer(Int64(clamping: Int128(size) * Int128(pool.gpusPerUnit)))
            return document
        }
        let spec = change.operation == .delete ? nil : change.after
        kind = change.kind
        isDeleted = spec == nil
        choices = decoded.machines
        machines = decoded.machines?.pairs ?? [MachineChange.Pair()]
        after = document(spec, pool: decoded.pool, orLarger: change.otherGrowth?.after, change.state.annotations)
        before = document(
            change.before, pool: decoded.poolBefore, change.state.annotationsBefore ?? change.state.annotations)
        gaps = Self.gaps(of: decoded)
    }

    func view(ofMachine index: Int) -> View {
        var gaps = gaps
        let object = Self.document(after, named: "object", as: machines[index].after, of: choices?.after, &gaps)
        let old = Self.document(before, named: "oldObject", as: machines[index].before, of: choices?.before, &gaps)
        return View(object: Value(object), oldObject: Value(old), gaps: gaps)
    }

    /// The pool as if all its nodes were this machine.
    private static func document(
        _ pool: JSONValue, named variable: String, as machine: MachineChoices.Machine?, of choices: MachineChoices?,
        _ gaps: inout [RuleFacts.Gap]
    ) -> JSONValue {
        guard let machine, let choices, choices.isMixed, var spec = pool["spec"]?.objectValue else { return pool }
        let fields: KeyValuePairs<String, JSONValue?> = [
            "instanceType": machine.instanceType?.json, "gpuClass": machine.gpuClass?.json,
            "gpusPerNode": machine.gpus?.json, "capacityType": machine.capacityType?.json,
        ]
        for (field, value) in fields {
            spec[field] = value
            guard value == nil, let reason = choices.problem else { continue }
            gaps.append(RuleFacts.Gap(attribute: Attribute(variable, [.field("spec"), .field(field)]), reason: reason))
        }
        for field in ["replicas", "initialReplicas", "floor", "ceiling"] {
            guard let size = spec[field]?.integerValue else { continue }
            spec[field] = choices.nodes(of: machine, in: Int(clamping: size)).json
        }
        var pool = pool
        pool["spec"] = .object(spec)
        return pool
    }

    private static func gaps(of decoded: DecodedChange) -> [RuleFacts.Gap] {
        let change = decoded.change
        func gap(_ path: [String], _ reason: String) -> RuleFacts.Gap {
            RuleFacts.Gap(attribute: Attribute("object", path.map { .field($0) }), reason: reason)
        }
        var gaps = change.unproven.map { gap(["spec"] + $0.field.split(separator: ".").map(String.init), $0.reason) }
        if let reason = decoded.unproven("replicas", "gpusPerNode") { gaps.append(gap([gpus], reason)) }
        let labels = ["metadata", "labels"]
        gaps += change.unprovenLabels.keys.sorted { $0.key < $1.key }.map { gap(labels + [$0.key], $0.value) }
        if let reason = change.unprovenLabels.others { gaps.append(gap(labels, reason)) }
        return gaps
    }
}
