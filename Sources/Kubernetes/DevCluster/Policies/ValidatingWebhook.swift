import HTTP
import JSON
import KubeCore
import Text

/// One webhook of a ValidatingWebhookConfiguration.
struct ValidatingWebhook: Sendable {
    let name: String
    /// Its rules, selectors and conditions, as a policy without validations.
    let program: PolicyProgram
    private let configuration: JSONValue

    init(_ webhook: JSONValue) {
        (name, configuration) = (webhook["name"]?.stringValue ?? "", webhook)
        var spec = webhook
        spec["matchConstraints"] = webhook.merging(patch: ["resourceRules": webhook["rules"] ?? []])
        program = PolicyProgram(["metadata": ["name": .string(name)], "spec": spec])
    }

    /// Calls the webhook, and throws its denial or its failure.
    func call(with request: JSONValue, uid: String, through client: HTTPClient, _ recorder: WarningRecorder)
        async throws(Status)
    {
        let response: JSONValue
        do {
            response = try await answer(to: request.merging(patch: ["uid": .string(uid)]), through: client)
        } catch {
            guard program.ignoresFailures else { throw .internalError("failed calling webhook \"\(name)\": \(error)") }
            return
        }
        for warning in response["warnings"]?.arrayValue ?? [] { recorder.warn(warning.stringValue ?? "") }
        guard response["allowed"] != true else { return }
        let status = response["status"]
        throw Status(
            code: max(400, Int(clamping: status?["code"]?.integerValue ?? 400)),
            reason: status?["reason"]?.stringValue ?? "",
            message: "admission webhook \"\(name)\" denied the request: \(status?["message"]?.stringValue ?? "")")
    }

    private func answer(to request: JSONValue, through client: HTTPClient) async throws -> JSONValue {
        guard let url = configuration[path: "clientConfig", "url"]?.stringValue else {
            throw Status(
                code: 503, reason: "ServiceUnavailable",
                message: "this API server reaches no Services; set clientConfig.url")
        }
        let review: JSONValue = ["apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": request]
        var call = HTTPRequest(
            method: "POST", url: url, headers: ["Content-Type": "application/json"], body: review.bytes())
        let bundle = configuration[path: "clientConfig", "caBundle"]?.stringValue.flatMap { Base64.decode($0.utf8) }
        call.tls = HTTPClientTLS(authorities: bundle.map { .bytes($0) })
        let seconds = min(30, max(1, configuration["timeoutSeconds"]?.integerValue ?? 10))
        call.limits = HTTPTimeLimits(connect: .seconds(seconds), idle: nil, total: .seconds(seconds))
        let response = try JSONValue(parsing: try await client.send(call).body)["response"]
        guard let response, response["uid"] == request["uid"] else {
            throw Status(code: 500, reason: "InternalError", message: "the answer is not for this review")
        }
        return response
    }
}
