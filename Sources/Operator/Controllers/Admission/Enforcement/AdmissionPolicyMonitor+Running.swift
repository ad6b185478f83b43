import KubeCore
import KubeRuntime
import Logging
import ServiceLifecycle
import Synchronization

extension AdmissionPolicyMonitor {
    /// Watches the policies until the task is cancelled or the service group shuts down.
    func run() async {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                for (kind, informer) in self.policies where !kind.isMutating {
                    group.addTask { await informer.run() }
                }
                group.addTask { await self.records.run() }
                for informer in Array(self.policies.values) + [self.records] {
                    // An empty list produces no change event, so compare once the cache has synced.
                    group.addTask { if await informer.waitUntilSynced() { self.compare() } }
                }
                group.addTask { await self.watchMutatingPolicies() }
                group.addTask { await self.updateRegularly() }
            }
        }
    }

    /// Waits until the API server serves mutating admission policies, which can start after an upgrade, and then
    /// watches them.
    private func watchMutatingPolicies() async {
        var isServed = false
        while !isServed {
            do {
                isServed = try await factory.serves(.mutatingAdmissionPolicy)
                state.withLock { $0.mutates = isServed }
                compare()
            } catch {
                if Task.isCancelled { return }
                logger.warning("cannot read which kinds the API server serves", metadata: ["error": "\(error)"])
            }
            if isServed { break }
            do { try await sleep(.seconds(10)) } catch { return }
        }
        await withDiscardingTaskGroup { group in
            for (kind, informer) in policies where kind.isMutating { group.addTask { await informer.run() } }
        }
    }

    /// Re-evaluates periodically, because no event is produced when a cache becomes stale.
    private func updateRegularly() async {
        while !Task.isCancelled {
            update()
            do { try await sleep(.seconds(5)) } catch { return }
        }
    }
}
