import InterlockAPI
import JSON
import KubeCore

/// What the definitions say about autoscalers.
extension WorkloadKinds {
    /// As a maximum, this means that none is known. It is the most that a scale subresource accepts.
    package static let anyReplicas: Int = Int(Int32.max)

    /// The workload that an object scales.
    struct Scaling: Sendable, Hashable {
        let target: ChangeTarget
        /// Nil if no usable definition describes them.
        let replicas: ClosedRange<Int>?
    }

    /// The workload that an autoscaler scales, and the replicas that it may give it; nil for other objects.
    ///
    /// If the object has a `scaleTargetRef` and no definition describes its replicas, the range ends at `anyReplicas`.
    ///
    /// - Parameter object: with its `apiVersion` and `kind`.
    package func scaling(by object: JSONValue) -> (target: ChangeTarget, replicas: ClosedRange<Int>)? {
        let kind = ChangeTarget(
            apiVersion: object["apiVersion"]?.stringValue ?? "v1", kind: object["kind"]?.stringValue ?? "", name: ""
        ).kind
        let named = object[path: "spec", "scaleTargetRef"].flatMap { ChangeTarget(reference: $0, isScaled: true) }
        let scaling = definedScaling(by: object, kind) ?? named.map { Scaling(target: $0, replicas: nil) }
        return scaling.map { ($0.target, $0.replicas ?? 0...Self.anyReplicas) }
    }

    /// Nil if the definition of the kind names no target for the object. `whyTargetIsUnknown` reports a failure.
    func definedScaling(by object: JSONValue, _ kind: TargetKind) -> Scaling? {
        guard let definition = self[kind], definition.autoscaler != nil else { return nil }
        var evaluation = WorkloadEvaluation(definition, of: object)
        var target: ChangeTarget?
        do throws(WorkloadEvaluation.Failure) {
            target = try evaluation.scaledTarget()
            guard let target else { return nil }
            return Scaling(target: target, replicas: problem(with: kind) == nil ? try evaluation.scaledReplicas() : nil)
        } catch {
            return target.map { Scaling(target: $0, replicas: nil) }
        }
    }

    /// Why it is not known which workload an autoscaler scales after a change; nil if it is, and for other objects.
    func whyTargetIsUnknown(after change: TargetChange) -> String? {
        guard change.operation != .delete, change.through == nil, autoscalerKinds.contains(change.kind),
            let definition = self[change.kind], let spec = change.after
        else { return nil }
        if let problem = problem(with: change.kind) { return problem }
        var evaluation = WorkloadEvaluation(definition, of: change.object(with: spec))
        do throws(WorkloadEvaluation.Failure) {
            _ = try evaluation.scaledTarget()
            return nil
        } catch {
            return error.message
        }
    }
}

extension ChangeTarget {
    /// The object that a field such as `targetRef` names; nil if it names none.
    ///
    /// - Parameter isScaled: whether an autoscaler names it. KEDA scales a Deployment unless it is told otherwise.
    init?(reference: JSONValue, isScaled: Bool) {
        func text(_ key: String) -> String? { reference[key]?.stringValue.flatMap { $0.isEmpty ? nil : $0 } }
        guard let name = text("name"), let kind = text("kind") ?? (isScaled ? "Deployment" : nil) else { return nil }
        let group = text("group") ?? text("apiGroup") ?? (isScaled ? "apps" : nil)
        self.init(apiVersion: text("apiVersion") ?? group.map { "\($0)/v1" } ?? "v1", kind: kind, name: name)
    }
}

extension WorkloadShape {
    /// The same under an autoscaler. Without `most`, there is none.
    package func scaled(least: Int?, most: Int?) -> WorkloadShape {
        guard let most else { return self }
        guard let current = replicas?.current else {
            return withoutLimit(because: "an autoscaler sets its size, and its definition has no replicas")
        }
        guard most < WorkloadKinds.anyReplicas else {
            var shape = withoutLimit(
                because:
                    "its autoscaler has no known maximum; set one, or define the autoscaler's kind in spec.workloadKinds of a GuardPolicy"
            )
            // The exact size stays, so that a higher number of replicas is still an increase.
            shape.replicas = ReplicaRange(exactly: max(least ?? 0, current < WorkloadKinds.anyReplicas ? current : 1))
            return shape
        }
        var shape = self
        shape.replicas = ReplicaRange(least: min(least ?? current, most), current: current, most: max(current, most))
        return shape
    }
}
