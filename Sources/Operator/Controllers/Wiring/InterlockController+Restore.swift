import KubeCore
import KubeRuntime

extension InterlockController {
    /// Returns the first sign that etcd was restored from a snapshot; nil if the task is cancelled first.
    ///
    /// The process must then start again. Its memory of its own writes, admissions, ledgers and dry runs is ordered by
    /// resource versions and generations, and describes changes that the cluster no longer has. A restart discards all
    /// of it, and is the recovery that every reconciler already has to support.
    package func waitForRestore(seenBy elections: [ControllerElection]) async -> SeenRestore? {
        let caches: [any Confirming] = cluster.registered.map(\.informer) + capacity.informers.values.map { $0 }
        // A cache can show the restored policies a moment before the first sign, so the last ten seconds count.
        var halts: [Set<String>] = []
        while true {
            halts = halts.suffix(20) + [cluster.haltedPolicies]
            let signs = elections.compactMap(\.elector.signOfRestore) + caches.compactMap(\.signOfRestore)
            if let sign = signs.first { return SeenRestore(at: now(), sign: sign, halts: Set(halts.joined()).sorted()) }
            do { try await clock.sleep(for: .milliseconds(500)) } catch { return nil }
        }
    }
}
