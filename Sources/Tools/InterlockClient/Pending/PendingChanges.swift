import KubeCore

/// The changes of a watched list, for outputs that cannot redraw it.
package struct PendingChanges {
    private var shown: [String: String] = [:]

    package init() {}

    package struct Change {
        /// Nil if the object no longer waits.
        package var item: PendingItem?
        package var name: String
    }

    /// The items that are new or different since the last call, and those that no longer wait.
    package mutating func update(_ items: [PendingItem]) -> [Change] {
        var changes: [Change] = []
        var now: [String: String] = [:]
        for item in items {
            let name = "\(item.rank.kind) \(item.rank.key)"
            let content = "\(item.digest) \(item.needs) \(item.isForCaller)"
            now[name] = content
            if shown[name] != content { changes.append(Change(item: item, name: name)) }
        }
        for name in shown.keys.sorted() where now[name] == nil { changes.append(Change(item: nil, name: name)) }
        shown = now
        return changes
    }
}
