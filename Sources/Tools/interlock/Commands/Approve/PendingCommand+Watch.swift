import InterlockClient
import InterlockReports
import JSON
import KubeCore
import KubeRuntime

extension PendingCommand {
    /// Prints the list and its changes until it is interrupted.
    func follow(_ session: ClusterSession, _ terminal: Terminal) async throws {
        let scope = try await Self.scope(of: session)
        let context = try await context(session)
        try await scope.follow(with: session) { updates in
            try await show(updates, of: scope, context, session, terminal)
        }
    }

    private func show(
        _ updates: AsyncThrowingStream<PendingScope.News, any Error>, of scope: PendingScope, _ context: PendingContext,
        _ session: ClusterSession, _ terminal: Terminal
    ) async throws {
        var (watched, changes) = (WatchedPendingList(context, as: output.listForm), PendingChanges())
        var isFirst = true
        var unlisted = Set(PendingList.kinds.flatMap { kind in scope.namespaces.map { [kind.plural, $0] } })
        for try await (kind, namespace, update) in updates {
            try await watched.apply(update, of: kind, in: namespace, asking: session)
            if case .tick = update {} else { unlisted.remove([kind.plural, namespace]) }
            guard unlisted.isEmpty else { continue }
            let list = watched.list
            if isFirst { try reportUnreadable(list) }
            let items = items(list)
            let now = Timestamp.systemNow()
            if terminal.isInteractive, !output.isDocument {
                terminal.redraw(
                    report.lines(
                        items, list, namespace: session.namespace, scope: scope.limit, now: now, on: terminal))
            } else {
                show(changes.update(items), isFirst: isFirst, session, terminal, now: now)
            }
            isFirst = false
        }
    }

    private func show(
        _ changes: [PendingChanges.Change], isFirst: Bool, _ session: ClusterSession,
        _ terminal: Terminal, now: Timestamp
    ) {
        if output.isDocument {
            for change in changes {
                let document: JSONValue =
                    change.item.map { ["type": "Waiting", "item": $0.document.value] }
                    ?? ["type": "Gone", "object": .string(change.name)]
                terminal.document(
                    output == .yaml
                        ? "---\n" + DocumentText.yaml(of: document) : DocumentText.of(document, indentation: 0))
            }
            return
        }
        let items = changes.compactMap(\.item)
        if !items.isEmpty || isFirst {
            let table = PendingTable(
                isWide: output == .wide, showsNamespaces: session.namespace.isEmpty, showsCaller: output == .wide,
                now: now)
            table.lines(items, on: terminal).dropFirst(isFirst ? 0 : 1).forEach { terminal.line($0) }
        }
        for change in changes where change.item == nil {
            terminal.line("\(printable(change.name)) is no longer pending")
        }
    }
}
