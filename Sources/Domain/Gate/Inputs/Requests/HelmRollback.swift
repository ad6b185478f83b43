import InterlockAPI

/// How the request for a Helm command says that it includes the rollback after a failure.
package enum HelmRollback {
    package static let objectiveSuffix: String = ", and its rollback if it fails"
    /// Begins the name of a creation that Helm makes only if the command fails. Its task succeeds without it.
    package static let writePrefix: String = "only-in-rollback-"
}

extension RequestedWrite {
    package var isOnlyInRollback: Bool { verb == .create && name.hasPrefix(HelmRollback.writePrefix) }
}

extension TargetChange {
    var isOnlyInRollback: Bool { direct?.verb == .create && name.hasPrefix(HelmRollback.writePrefix) }
}

extension ChangeRequest {
    /// Whether a change counts toward limits only when it is written. A rollback runs after all other writes, or never.
    func defers(_ change: TargetChange) -> Bool {
        change.name.hasPrefix(HelmRollback.writePrefix) && changes.count { $0.through == nil } > 1
            && changes.contains { $0.name == change.stepName && $0.isOnlyInRollback }
    }
}
