import ArgumentParser
import Gate
import InterlockAPI
import InterlockClient
import InterlockReports
import KubeCore
import Text

/// The rollback of direct writes.
extension RollbackCommand {
    private static let prefix: String = "write/"
    /// The controller usually records a write within this time.
    private static let recordingTime: Duration = .seconds(3)

    /// Nil if the arguments name a task or an agent.
    func writeFilter() throws -> PassedWrites.Filter? {
        let ids: [String] = object.filter { $0.hasPrefix(Self.prefix) }.map { String($0.dropFirst(Self.prefix.count)) }
        guard let agent else {
            guard since == nil, !allNamespaces || !ids.isEmpty else {
                throw ValidationError("--since and -A select the direct writes of an agent; specify it with --agent")
            }
            guard !ids.isEmpty else { return nil }
            guard ids.count == object.count, !ids.contains("") else {
                throw ValidationError("specify each write as write/ID, as interlock history shows it, and nothing else")
            }
            var filter = PassedWrites.Filter()
            filter.ids = ids
            return filter
        }
        guard object.isEmpty else { throw ValidationError("specify either an object or --agent, not both") }
        guard let since else { throw ValidationError("--agent requires --since, such as --since 1h") }
        var filter = PassedWrites.Filter(since: since.time)
        filter.agent = agent
        return filter
    }

    func rollBack(
        _ filter: PassedWrites.Filter, _ session: ClusterSession, _ confirmation: Confirmation, _ terminal: Terminal
    ) async throws {
        let scope = try await PendingScope(of: allNamespaces ? session.inNamespace("") : session)
        if filter.ids.isEmpty {
            terminal.progress("Waiting for the agent's latest writes to be recorded")
            try await Task.sleep(for: Self.recordingTime)
            terminal.clearProgress()
        }
        let passed: PassedWrites = try await session.passedWrites(in: scope.namespaces, matching: filter)
        try require(passed, in: scope)
        let steps: [WriteRollback] = try await session.rollback(of: passed)
        terminal.lines(WriteRollbackReport(steps).lines(on: terminal))
        let gaps: [String] = passed.gaps + (scope.limit.map { ["you can list writes only \($0)"] } ?? [])
        for gap in gaps { Terminal.writeError("interlock: warning: writes may be missing: \(printable(gap))") }
        let changing: [WriteRollback] = steps.filter(\.hasWork)
        var incomplete: Int = steps.count { !$0.remainders.isEmpty }
        if isDryRun {
            terminal.line("Nothing was written (dry run).")
        } else if !changing.isEmpty {
            guard yes || confirmation.agrees(to: "Roll back \(NumberText.count(changing.count, "object"))?") else {
                throw CommandExit.error("nothing was written")
            }
            // One object that fails must not keep the others broken.
            for step in changing {
                do {
                    try await session.apply(step)
                    let result: String =
                        step.deletesObject ? "Deleted" : step.changesObject ? "Written" : "Pods replaced"
                    terminal.line("\(result): \(printable(step.title)).")
                } catch {
                    if step.remainders.isEmpty { incomplete += 1 }
                    Terminal.writeError(
                        "interlock: \(printable(step.title)): \(ClientError(error).message)")
                }
            }
        }
        let known: Set<String> = Set(passed.entries.map(\.write.id))
        if try await session.passedWrites(in: scope.namespaces, matching: filter).entries.contains(where: {
            !known.contains($0.write.id)
        }) {
            throw CommandExit.error("more writes were recorded meanwhile; halt the agent, and repeat the command")
        }
        if incomplete > 0 {
            throw CommandExit.error(
                "\(NumberText.count(incomplete, "object")) cannot be rolled back completely, as shown above")
        }
        if !gaps.isEmpty { throw CommandExit.error("the rollback may be incomplete, because writes may be missing") }
    }

    private func require(_ passed: PassedWrites, in scope: PendingScope) throws {
        let place: String = scope.limit ?? (allNamespaces ? "in the cluster" : "in namespace \(scope.namespaces[0])")
        let history: String = Invocation.command("history -A")
        if let id = passed.filter.ids.first(where: { id in !passed.entries.contains { $0.write.id == id } }) {
            throw CommandExit.error(
                printable("write/\(id) is not recorded \(place), so nothing was written; \(history) lists the writes"))
        }
        guard passed.entries.isEmpty else { return }
        let others: String = passed.otherAgents.isEmpty ? "" : "; there are writes by \(passed.otherAgents.inWords)"
        let gaps: String = passed.gaps.map { "; \($0)" }.joined()
        throw CommandExit.error(
            printable(
                "no write by agent \(agent ?? "") since \(passed.filter.since.withoutFraction) is recorded \(place)\(others)\(gaps); \(history) lists the writes"
            ))
    }
}
