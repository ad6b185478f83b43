import InterlockAPI
import JSON
import KubeCEL
import KubeClient
import KubeCore

extension ClusterSession {
    /// Empty if the cluster does not have that version of a group. Every user may ask.
    func servedKinds(of apiVersion: String) async throws -> [String] {
        do throws(APIError) {
            let served: JSONValue = try await client.raw("GET", "/apis/\(apiVersion)")
            return (served["resources"]?.arrayValue ?? []).compactMap { $0["kind"]?.stringValue }
        } catch {
            guard error.isNotFound else { throw error }
            return []
        }
    }

    /// Whether the cluster serves MutatingAdmissionPolicy. Throws if it is too old for the validating policies.
    func servesMutatingPolicies() async throws -> Bool {
        let kinds: [String] = try await servedKinds(of: "admissionregistration.k8s.io/v1")
        guard kinds.contains("ValidatingAdmissionPolicy") else {
            throw ClientError(
                .conflict,
                """
                the cluster does not serve ValidatingAdmissionPolicy of admissionregistration.k8s.io/v1; use Kubernetes \
                \(KubernetesVersion.oldestSupported) or later
                """)
        }
        return kinds.contains("MutatingAdmissionPolicy")
    }

    /// Waits until the API server enforces the admission policies.
    ///
    /// It loads them some time after the write, and accepts everything until then. For some seconds after a
    /// CustomResourceDefinition is created, it returns 503 for kinds that a MutatingAdmissionPolicy matches.
    func untilAdmissionHolds(mutation: Bool, limit: Duration = .seconds(60)) async throws {
        let end = ContinuousClock.now + limit
        var reason = ""
        while ContinuousClock.now < end {
            switch try await AdmissionProbe(client: client).answer(mutation: mutation) {
            case .holds, .cannotTell: return
            case .notYet(let message): reason = message
            }
            try await Task.sleep(for: .milliseconds(250))
        }
        throw ClientError(
            .conflict,
            """
            the admission policies were applied, but the API server does not enforce them after \(limit.components.seconds) s: \
            \(reason)
            """)
    }
}

/// Tests by dry runs whether the API server enforces the admission policies.
struct AdmissionProbe: Sendable {
    enum Answer: Sendable, Hashable {
        case holds
        /// The caller may not create tasks, so a dry run proves nothing.
        case cannotTell
        case notYet(String)
    }

    let client: APIClient

    func answer(mutation: Bool) async throws -> Answer {
        do throws(APIError) {
            _ = try await create(annotations: [InterlockKey.approvalPrefix + "nobody": "approve 000000000000"])
            return .notYet("it accepted an approval in another user's name")
        } catch {
            guard let status = error.status, status.code < 500 else { return .notYet("\(error)") }
            guard status.message.contains("interlock-") else {
                return error.isForbidden ? .cannotTell : .notYet("\(error)")
            }
        }
        return mutation ? await stamps() : .holds
    }

    /// Whether the cluster records the requester of a task that names none.
    func stamps() async -> Answer {
        do throws(APIError) {
            let made = try await create(annotations: [:])
            return made[path: "metadata", "annotations", InterlockKey.requestedBy] == nil
                ? .notYet("it did not record the requester of a task") : .holds
        } catch {
            let lacksRole = error.isForbidden && APIErrorMessage.admissionDenial(in: error.status?.message ?? "") == nil
            return lacksRole ? .cannotTell : .notYet("\(error)")
        }
    }

    private func create(annotations: JSONObject) async throws(APIError) -> JSONValue {
        let namespace = "default"
        return try await client.create(
            AgentTask.kind, namespace: namespace,
            object: [
                "apiVersion": .string(AgentTask.kind.apiVersion), "kind": .string(AgentTask.kind.kind),
                "metadata": [
                    "name": "interlock-install", "namespace": .string(namespace), "annotations": .object(annotations),
                ],
                "spec": [
                    "agent": "none", "objective": "none", "justification": "a dry run of interlock install",
                    "suspend": true,
                    "changes": [
                        [
                            "name": "none", "operation": "Delete",
                            "target": ["kind": "GPUNodePool", "name": "none"],
                        ]
                    ],
                ],
            ], dryRun: true)
    }
}
