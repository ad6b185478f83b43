import FoundationEssentials
import HTTP
import JSON
import KubeCore
import Synchronization

/// The webhooks that one request has to pass.
///
/// A webhook may call the API server back, so none is called while the state is locked. The write stops instead, the server calls
/// the webhooks, and the write begins again. They are called again if the object has changed in between, as in Kubernetes.
final class WebhookCalls: Sendable {
    private struct State {
        var due: (version: String, request: JSONValue, webhooks: [ValidatingWebhook])?
        var passed: Set<String> = []
        var identity: (name: String, uid: String)?
    }

    // A mutex: a request can change its thread.
    private let state: Mutex<State> = Mutex(State())

    /// The name and the UID of a new object. When the write begins again, they must stay those that the webhooks have seen.
    func identity(orNew new: (name: String, uid: String)) -> (name: String, uid: String) {
        state.withLock { state in
            if state.passed.isEmpty { state.identity = new }
            return state.identity ?? new
        }
    }

    /// Throws unless the webhooks have allowed the write to this version of the object.
    func require(_ webhooks: [ValidatingWebhook], for attributes: AdmissionAttributes) throws(Status) {
        let version = [attributes.old?.metadataText("uid"), attributes.old?.metadataText("resourceVersion")].map {
            $0 ?? ""
        }.joined()
        guard !webhooks.isEmpty, !state.withLock({ $0.passed.contains(version) }) else { return }
        var request = attributes.request(as: attributes.resource.kind)
        (request["object"], request["oldObject"]) = (attributes.object, attributes.old)
        state.withLock { $0.due = (version, request, webhooks) }
        throw .internalError("the admission webhooks have not been called")
    }

    /// Calls the webhooks that a write has stopped for, all at the same time. False if it has stopped for another reason.
    func callDue(_ recorder: WarningRecorder, through client: @autoclosure () -> HTTPClient) async throws(Status)
        -> Bool
    {
        guard let (version, request, webhooks) = state.withLock({ $0.due.take() }) else { return false }
        let client = client()
        let refusals = await withTaskGroup(of: Status?.self) { group in
            for webhook in webhooks {
                group.addTask {
                    do throws(Status) {
                        try await webhook.call(
                            with: request, uid: UUID().uuidString.lowercased(), through: client, recorder)
                        return nil
                    } catch {
                        return error
                    }
                }
            }
            return await group.reduce(into: [Status]()) { all, refusal in all += refusal.map { [$0] } ?? [] }
        }
        if let refusal = refusals.first { throw refusal }
        state.withLock { _ = $0.passed.insert(version) }
        return true
    }
}

extension ClusterState {
    func checkWebhooks(_ attributes: @autoclosure () -> AdmissionAttributes, _ recorder: WarningRecorder) throws(Status)
    {
        guard !policies.webhooks.isEmpty else { return }
        let attributes = attributes()
        // A wrong configuration could otherwise prevent its own repair.
        guard attributes.resource.kind.group != PolicyKind.group else { return }
        let access = RoleBasedAccess(store, attributes.user)
        var matching: [ValidatingWebhook] = []
        for webhook in policies.webhooks.sorted(by: { $0.key < $1.key }).flatMap(\.value) {
            guard webhook.program.match.matched(attributes, in: self) != nil else { continue }
            let invocation = PolicyInvocation(
                program: webhook.program, binding: PolicyBinding([:]), matched: attributes.resource, params: .null)
            do throws(PolicyEvaluation.Failure) {
                if try invocation.meetsConditions(attributes, access: access) { matching.append(webhook) }
            } catch {
                if !webhook.program.ignoresFailures { throw attributes.refusal(error.message, causes: []) }
            }
        }
        try recorder.webhooks.require(matching, for: attributes)
    }
}
