import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore

/// The output of `grant list`.
package struct GrantReport {
    private let tasks: [AgentTask]
    private let now: Timestamp

    package init(_ tasks: [AgentTask], at now: Timestamp) { (self.tasks, self.now) = (tasks, now) }

    package func lines(on terminal: Terminal) -> [String] {
        guard !tasks.isEmpty else { return ["No grants were found."] }
        var table = Table("NAMESPACE", "GRANT", "AGENT", "STATE", "UNTIL")
        for task in tasks {
            let until: String = task.status.grant.map { "\($0.stoppedAt ?? $0.until)" } ?? "-"
            table.add(task.metadata.namespace, task.metadata.name, task.spec.agent, state(of: task), until)
        }
        let rows: [String] = table.lines()
        return rows.prefix(1)
            + zip(tasks, rows.dropFirst()).flatMap { task, row in
                [row] + terminal.paragraph(task.status.grant?.summary(at: now) ?? task.status.message ?? "", indent: 2)
            }
    }

    package var document: ListDocument {
        var document = ListDocument(kind: "GrantList")
        let entries: [PackedJSON] = tasks.map { task in
            var entry: JSONValue = [
                "namespace": .string(task.metadata.namespace), "name": .string(task.metadata.name),
                "state": .string(state(of: task)),
            ]
            (entry["requested"], entry["grant"]) = (task.requestedGrant?.json, task.status.grant?.document(at: now))
            return PackedJSON(entry)
        }
        document.add("items", entries: entries)
        return document
    }

    private func state(of task: AgentTask) -> String {
        task.status.grant?.state ?? (task.status.phase ?? .planning).rawValue
    }
}
