import KubeRuntime

extension InterlockController {
    /// Returns the first sign that etcd was restored from a snapshot; nil if the task is cancelled first.
    ///
    /// The process must then start again. Its memory of its own writes, admissions, ledgers and dry runs is ordered by
    /// resource versions and generations, and describes changes that the cluster no longer has. A restart discards all
    /// of it, and is the recovery that every reconciler already has to support.
    package func waitForRestore(seenBy elections: [ControllerElection]) async -> String? {
        let caches: [any Confirming] = cluster.registered.map(\.informer) + capacity.informers.values.map { $0 }
        while true {
            let signs = elections.compactMap(\.elector.signOfRestore) + caches.compactMap(\.signOfRestore)
            if let sign = signs.first { return sign }
            do { try await clock.sleep(for: .milliseconds(500)) } catch { return nil }
        }
    }
}
