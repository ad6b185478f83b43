import JSON
import KubeCore

/// The dry run by which the controller tests that the API server reaches its webhooks.
///
/// A webhook answers it with a refusal of its own, because a request also succeeds if no webhook was called.
package enum WebhookProbeRequest {
    /// The name of the object.
    package static let name: String = "interlock-webhook-probe"
    /// Ends the match conditions in `manifests/webhook` that would otherwise exclude the controller.
    package static let condition: String =
        " || (request.?dryRun.orValue(false) && request.?name.orValue('') == '\(name)')"
    package static let answer: Status = Status(
        code: 403, reason: "InterlockProbeAnswered", message: "Interlock has answered this probe")

    /// - Parameter request: of an AdmissionReview.
    package static func matches(_ request: JSONValue?) -> Bool {
        request?["dryRun"] == true && request?["name"] == .string(name)
    }
}
