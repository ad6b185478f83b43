import InterlockAPI

/// The order in which a task's changes are applied: as written, but after the changes that they depend on.
package enum ChangeOrder {
    package static func order(_ changes: [TaskChange]) -> Result<[TaskChange], InvalidChanges> {
        let messages = duplicates(changes) + unknownNames(changes)
        if !messages.isEmpty { return .failure(InvalidChanges(messages: messages)) }
        var ordered: [TaskChange] = []
        var done: Set<String> = []
        var rest = changes
        while !rest.isEmpty {
            guard let next = rest.firstIndex(where: { $0.dependsOn.allSatisfy(done.contains) }) else {
                let names = rest.map { "\"\($0.name)\"" }.joined(separator: ", ")
                return .failure(
                    InvalidChanges(messages: [
                        "spec.changes: \(names) depend on each other through dependsOn; remove one of these entries"
                    ]))
            }
            done.insert(rest[next].name)
            ordered.append(rest.remove(at: next))
        }
        return .success(ordered)
    }

    private static func duplicates(_ changes: [TaskChange]) -> [String] {
        var names: Set<String> = []
        var targets: [ChangeTarget: String] = [:]
        var messages: [String] = []
        for change in changes {
            if !names.insert(change.name).inserted {
                messages.append(
                    "spec.changes: two changes are named \"\(change.name)\"; give each change a unique name")
            }
            if let other = targets[change.target] {
                messages.append(
                    "spec.changes: \"\(other)\" and \"\(change.name)\" both target \(change.target.title); merge them into one change"
                )
            } else {
                targets[change.target] = change.name
            }
        }
        return messages
    }

    private static func unknownNames(_ changes: [TaskChange]) -> [String] {
        let names = Set(changes.map(\.name))
        return changes.flatMap { change in
            change.dependsOn.filter { !names.contains($0) }.map {
                "spec.changes: \"\(change.name)\" depends on \"\($0)\", which is not a change of this task"
            }
        }
    }
}

/// Why a task's changes cannot be planned.
package struct InvalidChanges: Error, Sendable, Hashable {
    package var messages: [String]
}
