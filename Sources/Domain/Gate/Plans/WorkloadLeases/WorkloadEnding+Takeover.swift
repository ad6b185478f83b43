import InterlockAPI
import JSON

/// Finds out whether somebody other than an agent has changed a workload.
///
/// Interlock sees every change by an agent, and none by a person. The names of field managers cannot tell the two apart,
/// because a client chooses its own.
extension WorkloadEnding {
    private static let maximumMarks: Int = 32

    /// Notes a state that an agent's change may leave. The earlier ones stay, because the write may be lost.
    mutating func note(_ spec: JSONValue?, isFirst: Bool = false) {
        guard isFirst || !marks.isEmpty, !marks.contains(mark(of: spec)) else { return }
        // Dropping a single mark could make an agent's own state look like a takeover, so this gives up on all of them.
        marks = marks.count < Self.maximumMarks ? marks + [mark(of: spec)] : []
    }

    /// Drops old marks, except for the one that the workload shows.
    mutating func forgetMarks(besides spec: JSONValue?) {
        let (current, recent) = (mark(of: spec), marks.suffix(8))
        marks.removeAll { $0 != current && !recent.contains($0) }
    }

    /// Nil unless a person has taken the workload over.
    func takeover(of live: JSONValue) -> String? {
        if live[path: "metadata", "annotations", InterlockKey.keep] != nil {
            return "it has the annotation \(InterlockKey.keep)"
        }
        let current: String = mark(of: live["spec"])
        guard !marks.isEmpty, !marks.contains(current) else { return nil }
        let isAutoscaled: Bool = (live[path: "metadata", "managedFields"]?.arrayValue ?? []).contains {
            $0["subresource"] == "scale" && ["kube-controller-manager", "keda"].contains($0["manager"])
        }
        let hasSameCode: Bool = marks.contains { $0.prefix(8) == current.prefix(8) }
        if hasSameCode { return isAutoscaled ? nil : "somebody else has changed its size" }
        return "somebody else has changed its containers"
    }

    /// Only fields that no scheduler, queue or operator rewrites. After a scale-up, a new release of the workload is no
    /// takeover, so only its size counts.
    private func mark(of spec: JSONValue?) -> String {
        let pod: JSONValue? = (spec?[path: "jobTemplate", "spec"] ?? spec)?[path: "template", "spec"] ?? spec
        let code: [JSONValue] = (isCreated == true ? pod?["containers"]?.arrayValue ?? [] : []).map { container in
            .array(["image", "command", "args", "env"].map { container[$0] ?? .null })
        }
        let sizes: [JSONValue] = JSONDifference.between(before: nil, after: .object(patch)).map { field in
            let isSize: Bool = field.to?.integerValue != nil && field.path != "/parallelism"
            return (isSize ? FieldPath(field.path).steps.reduce(spec) { $0?[$1] } : nil) ?? .null
        }
        return [code, sizes].map { ContentDigest.sha256(.array($0)).suffix(8) }.joined()
    }
}
