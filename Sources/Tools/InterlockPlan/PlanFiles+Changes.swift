import Controllers
import Gate
import InterlockAPI
import InterlockCheck
import InterlockClient
import JSON
import KubeCore
import Previews

extension PlanFiles {
    /// What the controller would decide about a task that applies each workload of the files.
    ///
    /// It needs no dry run, and so no right to write the workloads.
    ///
    /// - Parameters:
    ///   - isNamespaceAssumed: whether the user did not name the session's namespace.
    ///   - onNote: is called with what was skipped, and with what the verdicts may miss.
    /// - Throws: if a workload was skipped by mistake.
    package func workloadPreviews(
        in session: ClusterSession, isNamespaceAssumed: Bool, for requester: PlanPreviewer.Requester, at now: Timestamp,
        onNote: (String) -> Void
    ) async throws -> [PlanPreview] {
        guard !others.isEmpty else { return [] }
        let set: ManifestSet = workloads(in: session.namespace)
        let live = try await LiveSide.read(session, for: set)
        var settings = CheckSettings(now: now)
        (settings.namespace, settings.explains) = (session.namespace, true)
        settings.isNamespaceAssumed = isNamespaceAssumed
        switch requester {
        case .caller(let user): settings.requester = user
        case .other(let user, let groups): (settings.requester, settings.groups) = (user, groups)
        }
        return try Self.previews(of: set, live: live, settings: settings, onNote: onNote)
    }

    /// What the controller would do with each object.
    ///
    /// - Parameters:
    ///   - admission: the admission policies that the controller needs, for its namespace.
    ///   - onCaveat: is called with what the verdicts may miss, because the user may not read it.
    package func previews(
        in session: ClusterSession, for requester: PlanPreviewer.Requester,
        expecting admission: (String) throws -> ExpectedAdmission, onCaveat: @Sendable (String) -> Void
    ) async throws -> [PlanPreview] {
        let namespace = session.namespace
        let controller = try await session.namespaceOfController()
        return try await PlanPreviewer.run(
            client: session.client, requester: requester, expected: try admission(controller), namespace: controller,
            within: session.onlyNamespace(
                among: objects.map { $0.value[path: "metadata", "namespace"]?.stringValue ?? namespace })
        ) { previewer in
            if let caveat = previewer.caveat { onCaveat(caveat) }
            var previews: [PlanPreview] = []
            for object in objects {
                previews.append(try await Self.preview(object, by: previewer, defaultNamespace: namespace))
            }
            return previews
        }
    }

    private static func preview(
        _ object: ManifestObject, by previewer: PlanPreviewer, defaultNamespace: String
    ) async throws -> PlanPreview {
        var value = object.value
        if value[path: "metadata", "namespace"] == nil {
            value["metadata"]?["namespace"] = .string(defaultNamespace)
        }
        do {
            return try await previewer.preview(value)
        } catch let failure as DecodingFailure {
            throw object.error(at: failure.field, failure.description)
        } catch let status as Status {
            // The first cause names a field, which has a position in the file.
            let field = status.details?.causes.first?.field ?? ""
            throw object.error(at: field, APIErrorMessage.dryRunDenial(status) ?? "\(status)")
        }
    }
}
