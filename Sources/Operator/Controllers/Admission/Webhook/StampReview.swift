import ClusterAccess
import InterlockAPI
import JSON

/// Answers an AdmissionReview with the annotations that name the author of the write. It reads nothing but the request.
enum StampReview {
    /// Nil if `review` is no AdmissionReview.
    static func answer(to review: JSONValue) -> JSONValue? {
        guard let write = AdmissionReview(review) else { return nil }
        if WebhookProbeRequest.matches(review["request"]) {
            return WriteReview(review)?.response(WriteAnswer(refusal: WebhookProbeRequest.answer))
        }
        let changes = Stamps(user: write.user, groups: write.groups)
            .changes(to: write.object, replacing: write.oldObject)
        return write.answer(patch: write.operations(setting: changes, at: JSONPointer(["metadata", "annotations"])))
    }
}
