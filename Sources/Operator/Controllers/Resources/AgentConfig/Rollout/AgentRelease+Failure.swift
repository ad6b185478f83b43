import InterlockAPI
import KubeCore
import Planning
import Providers

/// Rolling a configuration back from its sessions, and handling user commands for a release.
extension AgentRelease {
    /// Why the newest content was rolled back at some time; nil if it never was.
    var failure: FailedContent? { rollout.failed.first { $0.content == newest.content } }

    /// The revisions that some sessions got beside the stable one.
    var canaries: [String] { rollout.shares.filter { $0.stable == stable?.name }.compactMap(\.canary) }

    mutating func fail(because reason: String) {
        recordFailure(of: newest.content, because: reason)
        rollout.phase = .rolledBack
        rollout.message = reason
    }

    mutating func recordFailure(of content: String, because reason: String) {
        var failure = rollout.failed.first { $0.content == content } ?? FailedContent()
        failure.content = content
        failure.reason = String(String.UnicodeScalarView(reason.unicodeScalars.prefix(400)))
        failure.evaluations = Set(failure.evaluations + rollout.evaluations.map(\.name)).sorted()
        let others = rollout.failed.filter { $0.content != content }
        rollout.failed = [failure] + others.prefix(FailedContent.maximumKept - 1)
        guard let stable else { return }
        rollout.serveOnly(stable.name, at: now)
        // The stable configuration can fail only because of a higher risk class. Sessions keep it with their existing
        // class.
        guard stable.content != content else { return takeBack(canaries) }
        // A revision whose ConfigMap is missing may have this content, too.
        let affected = rollout.servedRevisions.filter { (revision($0)?.content ?? content) == content }
        takeBack(canaries + affected)
        if let previous = rollout.previous, (revision(previous.name)?.content ?? content) == content {
            rollout.previous = nil
        }
    }

    mutating func takeBack(_ revisions: [String]) {
        rollout.rolledBack = Set(rollout.rolledBack + revisions).filter { $0 != stable?.name }.sorted()
    }

    // MARK: Commands

    mutating func obeyCommand() {
        guard let command = agent.metadata.annotations[InterlockKey.rollout].flatMap(RolloutCommand.init),
            command.text != rollout.command
        else { return }
        // Consume a command even if it is for another revision, so that it does not take effect if that revision
        // returns.
        rollout.command = command.text
        guard command.revision == rollout.revision else { return }
        switch command.verb {
        case .promote: promote()
        case .retry: retry()
        case .rollback: rollBack()
        }
    }

    private mutating func promote() {
        guard rollout.phase.isOpen else { return }
        if strictestRollout?.steps.dropFirst(max(0, rollout.step)).first?.pause != nil { rollout.step += 1 }
        rollout.phase = .progressing
        rollout.stepAt = now
    }

    /// The failure stays on record until the release is complete, so an edit away and back finds it again.
    private mutating func retry() {
        guard rollout.phase == .rolledBack else { return }
        rollout.phase = .evaluating
        rollout.step = 0
        rollout.startedAt = now
        rollout.metrics = []
        rollout.evaluations.removeAll { $0.phase != .passed }
    }

    private mutating func rollBack() {
        guard rollout.phase != .rolledBack else { return }
        if rollout.phase == .completed {
            guard let previous = rollout.previous else {
                return refuseRollback("no earlier revision has a different model, prompt, tools or indexes")
            }
            guard let target = revision(previous.name), SpecDigest.of(target.spec) == previous.digest else {
                return refuseRollback("ConfigMap \(previous.name) with the earlier revision is missing or was changed")
            }
            if let denial = facts.denial(of: target.spec) {
                return refuseRollback("policies deny the earlier revision: \(denial)")
            }
            stable = target
            rollout.previous = nil
        }
        fail(because: "a user rolled it back")
    }

    private mutating func refuseRollback(_ reason: String) { rollout.message = "cannot be rolled back: \(reason)" }
}
