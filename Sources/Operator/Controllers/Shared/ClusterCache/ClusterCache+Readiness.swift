import InterlockAPI
import KubeCore
import KubeRuntime

extension ClusterCache {
    /// Why the caches cannot be used for admissions now; nil if they can.
    func notReadyReason() -> String? { notReadyReason(among: caches) ?? unreadableMessage }

    func notReadyReason(among caches: [any Syncing]) -> String? {
        for cache in caches {
            guard cache.hasSynced, let silence = cache.sinceLastContact else {
                return "waiting until \(cache.name) have been fully synced; nothing is admitted until then"
            }
            if silence > staleAfter {
                return
                    "\(cache.name) were last confirmed \(silence.components.seconds) s ago; nothing is admitted until the API server confirms them again"
            }
        }
        return nil
    }
}
