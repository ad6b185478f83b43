import Gate
import HTML
import InterlockAPI
import InterlockClient
import JSON
import KubeCore

extension ConsoleVisit {
    /// The tasks of an object's own namespace, whichever the visitor has chosen.
    func tasks(in namespace: String, where isWanted: (AgentTask) -> Bool) async throws -> Result<
        [AgentTask], ClientError
    > {
        let there = ConsoleVisit(
            session: session, caller: caller, address: address, namespaces: .only([namespace]), policies: policies,
            journal: journal, now: now)
        return try await ifAllowed { try await there.all(AgentTask.self) { isWanted($0) ? $0 : nil } }
    }

    /// What pages count of the tasks; nil if the visitor may not read them.
    func taskOutlines() async throws -> [TaskOutline]? {
        try await unlessForbidden {
            try await list(AgentTask.kind) { listed in
                // The status is most of a task, and only its phase is needed.
                let spec = listed.document["spec"].flatMap { try? AgentTaskSpec(json: $0.value) }
                return spec.map {
                    TaskOutline($0, in: listed.key.namespace, phase: listed.phase, isRunning: listed.isRunning)
                }
            }
        }
    }

    /// For a figure that a page shows as unknown if the visitor may not read it.
    func unlessForbidden<Value>(_ read: () async throws -> Value) async throws -> Value? {
        guard case .success(let value) = try await ifAllowed(read) else { return nil }
        return value
    }
}

extension ConsoleParts {
    /// In place of a figure that the visitor may not read, or that nobody has counted.
    static var unknown: HTML { HTML("span", ["class": "quiet"], "unknown") }

    /// In place of a figure that does not apply.
    static var none: HTML { HTML("span", ["class": "quiet"], "none") }
}
