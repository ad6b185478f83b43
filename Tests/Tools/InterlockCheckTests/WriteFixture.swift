import Gate
import InterlockAPI
import JSON
import KubeCore
import YAML

@testable import InterlockCheck

/// The task that the webhook creates for a direct write.
enum WriteFixture {
    static func object(_ text: String) throws -> JSONValue { try YAMLParser.documents(in: text, source: "")[0].value }

    /// - Parameters:
    ///   - isStored: whether the write was admitted and made.
    ///   - live: the target, if it is neither `old` nor `new`.
    static func patches(from old: JSONValue, to new: JSONValue, isStored: Bool, live: JSONValue? = nil) throws
        -> [TaskPatch]
    {
        let write = ObjectWrite(from: old, to: new)
        var task = AgentTask(metadata: ObjectMeta(name: "task", namespace: "shop"), spec: AgentTaskSpec())
        task.spec.writes = [write.requested(named: "write")]
        if isStored {
            var planned = PlannedChange()
            planned.name = "write"
            planned.differences = JSONDifference.between(before: write.before, after: write.after).map {
                FieldDifference(path: $0.path, from: $0.from, to: $0.to)
            }
            task.status.plan = PlanStatus()
            task.status.plan?.changes = [planned]
            task.status.admission = TaskAdmission()
            task.status.admission?.targets = [write.admitted(as: task.spec.writes[0])]
        }
        return try TaskPatch.all(of: task, targets: ["write": live ?? (isStored ? new : old)])
    }

    /// The file after `patch --write`.
    static func applying(_ patches: [TaskPatch], to bytes: [UInt8]) throws -> (bytes: [UInt8], warnings: [String]) {
        var edits = ManifestEdits([SourceText(name: "file", bytes: bytes)])
        let warnings = try patches.flatMap { try $0.apply(to: &edits).warnings }
        return (edits.results.first?.bytes ?? bytes, warnings)
    }
}
