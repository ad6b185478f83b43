import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning
import Providers

extension TaskReconciler {
    /// Evaluates a check's expression on its object: 1 if it is true, otherwise 0.
    ///
    /// The requester must be allowed to read the object. The controller may have more permissions, and checks could
    /// otherwise be used to extract an object's content bit by bit.
    func value(of check: ObjectCheck, for task: AgentTask, isOfPolicy: Bool) async -> MeasuredValue {
        let title = "\(check.kind) \(check.name)"
        guard check.kind != ResourceKind.secret.kind else { return .unknown("a check cannot read Secrets") }
        do {
            let expression = try ObjectExpression(check.expression)
            guard let kind = try await context.client.resourceKind(check.kind, apiVersion: check.apiVersion) else {
                return .unknown("the API server does not serve \(check.kind) in \(check.apiVersion)")
            }
            let key = ObjectKey(namespace: kind.isNamespaced ? task.metadata.namespace : "", name: check.name)
            if !isOfPolicy, let message = await refusal(of: kind, key, to: task) { return .unknown(message) }
            guard let object = try await context.client.get(ResourceReference(kind: kind, key: key)) else {
                return .unknown("\(title) does not exist")
            }
            return .known(try expression.isTrue(for: object) ? 1 : 0)
        } catch let status as Status where status.hasCode(.forbidden) {
            return .unknown(
                "the controller is not allowed to read \(title); grant its service account permission to get it")
        } catch {
            return .unknown("\(title): \(error)")
        }
    }

    /// The task's own object checks that can never be read. They would have no value after the change, so they could
    /// neither pass nor trigger a rollback.
    func unreadableChecks(of task: AgentTask, requestedBy provenance: Provenance) async throws -> [String] {
        var messages: [String] = []
        for check in task.spec.changes.flatMap(\.verify) + task.spec.verify {
            guard let object = check.object,
                let reason = try await whyUnreadable(object, in: task.metadata.namespace, for: provenance)
            else { continue }
            messages.append("check \"\(check.name)\" can never be read: \(reason)")
        }
        return messages
    }

    private func whyUnreadable(_ object: ObjectCheck, in namespace: String, for provenance: Provenance) async throws
        -> String?
    {
        guard object.kind != ResourceKind.secret.kind else { return "a check cannot read Secrets" }
        guard ObjectName.isPossible(object.name) else { return ObjectName.problem(with: object.name) }
        let isVersion = object.apiVersion.wholeMatch(of: #/([a-z0-9][-a-z0-9.]*/)?v[a-z0-9]+/#) != nil
        guard isVersion, let kind = try await context.client.resourceKind(object.kind, apiVersion: object.apiVersion)
        else { return "the API server does not serve \(object.kind) in \(object.apiVersion)" }
        let key = ObjectKey(namespace: kind.isNamespaced ? namespace : "", name: object.name)
        if let user = provenance.requester,
            case .refused(let reason) = await right(toGet: kind, key, of: user, provenance)
        {
            return reason
        }
        // A preview does not have the controller's permissions.
        guard checks != nil else { return nil }
        do {
            _ = try await context.client.get(ResourceReference(kind: kind, key: key))
            return nil
        } catch let status as Status where status.hasCode(.forbidden) {
            return
                "the controller is not allowed to read \(object.kind) \(object.name); grant its service account permission to get it"
        }
    }

    private func right(
        toGet kind: ResourceKind, _ key: ObjectKey, of user: String, _ provenance: Provenance
    ) async -> ApprovalAnnotation.AuthorCheck {
        let question = AccessReviewer.Question(
            user: user, groups: provenance.requesterGroups ?? [], verb: "get", kind: kind, key: key)
        return await approvals.reviewer.answer(question) { [context] review in
            try await context.client.review(review)
        }.authorCheck
    }

    /// Why the requester of the task may not read the object; nil if it may.
    private func refusal(of kind: ResourceKind, _ key: ObjectKey, to task: AgentTask) async -> String? {
        let provenance = approvals.provenance(of: task, .creator, task.status.approvals)
        guard let user = provenance.requester else {
            return
                "Interlock cannot verify who created the task, so it does not know who would read \(kind.kind) \(key.name)"
        }
        return switch await right(toGet: kind, key, of: user, provenance) {
        case .allowed: nil
        case .refused(let reason), .unknown(let reason), .unproven(let reason): reason
        }
    }
}
