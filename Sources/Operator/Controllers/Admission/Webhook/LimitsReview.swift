import InterlockAPI
import JSON

/// Answers an AdmissionReview of a NodePool with the stored values of the limits that Interlock owns.
///
/// It reads nothing but the request. `manifests/admission/mutating/limits.yaml` computes the same in CEL.
enum LimitsReview {
    /// Nil if `review` is no AdmissionReview.
    static func answer(to review: JSONValue) -> JSONValue? {
        guard let write = AdmissionReview(review) else { return nil }
        guard let stored = write.oldObject, let listed = annotation(PoolKey.limitsBefore, of: stored),
            let written = annotation(PoolKey.limitsBefore, of: write.object), write.object["spec"]?.objectValue != nil
        else { return write.answer(patch: []) }
        let pool = annotation(PoolKey.governedBy, of: stored).map { "GPUNodePool \($0)" } ?? "a GPUNodePool"
        var (limits, warnings) = (JSONObject(), [String]())
        for name in listed.split(separator: ",").map({ String($0.prefix { $0 != "=" }) }) where limits[name] == nil {
            let (old, new) = (stored[path: "spec", "limits", name], write.object[path: "spec", "limits", name])
            guard old != new else { continue }
            limits[name] = old ?? .null
            // A quantity can be a number or a text.
            guard text(of: old) != text(of: new) else { continue }
            warnings.append(
                "the limit \(name) remains \(text(of: old)), because \(pool) governs it; change that pool instead")
        }
        let annotations: JSONObject = written == listed ? [:] : [PoolKey.limitsBefore: .string(listed)]
        if !annotations.isEmpty {
            warnings.append("\(PoolKey.limitsBefore) was not changed; only Interlock can change it")
        }
        let patch =
            write.operations(setting: limits, at: JSONPointer(["spec", "limits"]))
            + write.operations(setting: annotations, at: JSONPointer(["metadata", "annotations"]))
        return write.answer(patch: patch, warnings: warnings)
    }

    private static func annotation(_ key: String, of object: JSONValue) -> String? {
        object[path: "metadata", "annotations", key]?.stringValue
    }

    private static func text(of limit: JSONValue?) -> String { limit.map { $0.stringValue ?? $0.text() } ?? "unset" }
}
