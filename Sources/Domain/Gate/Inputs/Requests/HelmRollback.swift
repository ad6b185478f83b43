/// How the request for a Helm command says that it includes the rollback after a failure.
package enum HelmRollback {
    package static let objectiveSuffix: String = ", and its rollback if it fails"
    /// Begins the name of a write that Helm makes only if the upgrade fails. Its task succeeds without it.
    package static let hookPrefix: String = "rollback-hook-"
}

extension ChangeRequest {
    /// Whether a change counts toward limits only when it is written. The hooks of a rollback run after those of the upgrade, or never.
    func defers(_ change: TargetChange) -> Bool {
        change.createsHook && change.name.hasPrefix(HelmRollback.hookPrefix) && changes.count { $0.through == nil } > 1
    }
}
