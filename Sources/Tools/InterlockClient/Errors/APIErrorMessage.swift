import InterlockAPI
import KubeClient
import KubeCore
import Text

/// Messages for errors of the API server. Each contains the next step.
package enum APIErrorMessage {
    /// - Parameters:
    ///   - action: what was tried, as in `approve AgentTask shop/x`.
    ///   - role: the ClusterRole that allows it; nil if none is shipped.
    static func message(
        _ error: APIError, action: String, kind: ResourceKind, key: ObjectKey, caller: Caller?, role: String?
    ) -> String {
        guard let status = error.status else { return "\(error)" }
        if let policy = admissionDenial(in: status.message) {
            return "the API server does not let you \(action): \(policy.message) (admission policy \(policy.name))"
        }
        if error.isNotFound {
            return
                "there is no \(kind.kind) \(key); \(Invocation.command("pending -A")) lists all pending approvals"
        }
        if error.isForbidden {
            let next = role.map { grant($0, to: caller, in: key.namespace) } ?? rights(kind)
            return
                "\(caller.map { printable($0.user) } ?? "you") may not \(action): \(printable(status.message)); \(next)"
        }
        return "\(error)"
    }

    /// The missing RBAC verb, and the command with which an admin grants it.
    static func missingVerb(_ verb: String, _ kind: ResourceKind, key: ObjectKey, caller: Caller, role: String)
        -> String
    {
        """
        \(printable(caller.user)) may not \(verb) \(kind.qualifiedPlural)\(key.namespace.isEmpty ? "" : " in namespace \(key.namespace)"), \
        so your decision would not count; \(grant(role, to: caller, in: key.namespace))
        """
    }

    /// Nil unless the object itself is missing: a missing kind is another error.
    static func missingObject(_ error: APIError, _ kind: ResourceKind, _ key: ObjectKey) -> String? {
        guard error.isNotFound, error.status?.message.contains("\"\(key.name)\"") == true else { return nil }
        return """
            there is no \(kind.kind) \(printable("\(key)")); use -n for another namespace, or list all with \
            kubectl get \(kind.plural) -A
            """
    }

    /// For an error that no caller has explained.
    static func ofReading(_ error: APIError) -> String {
        missingInstallation(error) ?? printable("\(error)") + (nextStep(after: error).map { "; \($0)" } ?? "")
    }

    /// The whole message if the server does not know Interlock's kinds; nil for other errors.
    static func missingInstallation(_ error: APIError) -> String? {
        guard isReading(error), isOurs(error), error.isNotFound,
            error.status?.message.unicodeScalars.contains("\"") != true
        else {
            return nil
        }
        return "Interlock is not installed in this cluster: \(Invocation.command("install --apply")) installs it"
    }

    /// What helps after an error of a command that reads; nil if the error contains all.
    static func nextStep(after error: APIError) -> String? {
        guard isReading(error), error.isForbidden else { return nil }
        let ofCluster = [GuardPolicy.kind, PriceBook.kind, SpendLedger.kind, .namespace].map(\.qualifiedPlural)
        if ofCluster.contains(error.operation.resource) { return grant("interlock-reader", to: nil, in: "") }
        return grant(isOurs(error) ? "interlock-viewer" : "view", to: nil, in: error.operation.namespace)
    }

    private static func isReading(_ error: APIError) -> Bool {
        ["get", "list", "watch"].contains(error.operation.verb)
    }

    private static func isOurs(_ error: APIError) -> Bool {
        error.operation.resource.hasSuffix("." + InterlockGroup.name)
    }

    /// For a dry run that an admission policy rejected.
    package static func dryRunDenial(_ status: Status) -> String? {
        guard let policy = admissionDenial(in: status.message) else { return nil }
        let next =
            policy.name == "interlock-agents"
            ? "; use \(Invocation.command("check -f FILE --kubeconfig FILE")), which needs no dry run" : ""
        return "the API server rejected the dry run: \(policy.message) (admission policy \(policy.name))\(next)"
    }

    private static func rights(_ kind: ResourceKind) -> String {
        "ask a cluster admin for the verbs create and patch on \(kind.qualifiedPlural)"
    }

    private static let terminatingNote = " (if the namespace is terminating, only a clusterrolebinding can be created)"

    private static func grant(_ role: String, to caller: Caller?, in namespace: String) -> String {
        let user = caller.map { " --user=\(ShellText.quoted($0.user))" } ?? " --user=…"
        let command =
            namespace.isEmpty
            ? "kubectl create clusterrolebinding NAME --clusterrole=\(role)\(user)"
            : "kubectl create rolebinding NAME -n \(namespace) --clusterrole=\(role)\(user)"
        // An approver without a role is already refused when the command reads the plan.
        let isForApprovers = ["interlock-approver", "interlock-viewer"].contains(role)
        let note = isForApprovers && !namespace.isEmpty ? terminatingNote : ""
        return "an admin can grant it with: \(command)\(note)"
    }

    /// The admission policy that rejected a request, and its message. All versions of Kubernetes use this form.
    package static func admissionDenial(in message: String) -> (name: String, message: String)? {
        guard let start = message.firstRange(of: "ValidatingAdmissionPolicy '") else { return nil }
        let rest = message[start.upperBound...]
        guard let quote = rest.firstIndex(of: "'"), let denied = rest.firstRange(of: "denied request: ") else {
            return nil
        }
        return (printable(String(rest[..<quote])), printable(String(rest[denied.upperBound...])))
    }
}
