import Controllers
import InterlockAPI
import InterlockClient
import JSON
import KubeClient
import KubeCore
import YAML

/// The steps of agents that write objects themselves.
extension CompanyPlayer {
    /// - Parameter agent: `namespace/name`.
    func onboard(_ agent: String) async throws {
        let parts: [String] = agent.split(separator: "/", maxSplits: 1).map(String.init)
        var onboarding = AgentOnboarding(name: parts.last ?? "", namespace: parts.first ?? "")
        (onboarding.user, onboarding.enforces) = (onboarding.name, true)
        for document in try YAMLParser.documents(in: try onboarding.manifests(), source: "onboarding") {
            var step = CompanyStep()
            step.create = document.value
            try await play(step)
        }
    }

    func write(_ object: JSONValue, in step: CompanyStep) async throws {
        let key: ObjectKey = try ObjectMeta(json: object["metadata"] ?? .null).key
        let refusal: Status? = try await send(object, to: key, as: try stage.session(of: step.user))
        let expectsRefusal: Bool = step.reaches == "Refused"
        guard (refusal != nil) == expectsRefusal else {
            throw ClientError(.failed, printable(refusal?.message ?? "the write was not refused"))
        }
        guard let result = step.reaches, !expectsRefusal else { return }
        try await stage.wait(until: "the outcome of the write is \(printable(result))") {
            // A failure is reported only after it has lasted for a while.
            stage.time.jump(to: stage.time.now + .seconds(2))
            let record: JSONValue? = try await stage.admin.find(
                VerdictRecord.kind, namespace: key.namespace, name: VerdictRecord.name)
            let latest = try record.map(VerdictRecord.init(json:))?.status.writes.first { $0.name == key.name }
            return latest?.observation?.result.rawValue == result
        }
    }

    /// Nil if the write passes.
    private func send(_ object: JSONValue, to key: ObjectKey, as user: ClusterSession) async throws -> Status? {
        let (name, version) = (object["kind"]?.stringValue ?? "", object["apiVersion"]?.stringValue ?? "")
        guard let kind = try await APIClusterClient(user.client).resourceKind(name, apiVersion: version) else {
            throw ClientError(.invalid, printable("the API server has no kind \(name) in \(version)"))
        }
        do {
            if try await user.find(kind, namespace: key.namespace, name: key.name) == nil {
                try await user.createWithStatus(object, kind, in: key.namespace)
            } else {
                _ = try await user.client.mergePatch(kind, namespace: key.namespace, name: key.name, patch: object)
            }
            return nil
        } catch let error as APIError where error.isForbidden {
            return error.status
        }
    }
}
