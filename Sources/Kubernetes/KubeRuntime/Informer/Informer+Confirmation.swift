import JSON
import KubeCore
import Logging

/// Tells a current cache from an outdated one, and repairs the latter.
///
/// Kubernetes promises no bookmarks, and sends none for a quiet kind unless etcd reports its progress. So a healthy watch
/// can be silent for ever, just like a broken one. And after an etcd restore, a watch can resume without an error.
extension Informer: Confirming {
    package func confirm() async -> String? {
        guard !isRelisting else { return "\(name) are being listed again" }
        let (began, interruptions) = (clock.now, interruptions)
        let changes = laterChanges()
        let silence = SilenceTimer(clock, limit: limits.answerLimit)
        let (answer, _) = await silence.run { () -> Result<CacheComparison, any Error> in
            do { return .success(try await self.compareWithServer { silence.restart() }) } catch {
                return .failure(error)
            }
        }
        let comparison: CacheComparison
        switch answer {
        case .success(let found)?: comparison = found
        case .failure(let error)?: return "\(name) cannot be listed: \(error)"
        case nil: return "the API server did not list \(name) in time"
        }
        if comparison.contradiction == nil, await catchesUp(with: comparison, by: changes) {
            markConfirmed(at: began, after: interruptions)
            return nil
        }
        if Task.isCancelled { return "the comparison of \(name) was cancelled" }
        let contradiction = comparison.contradiction ?? missedDeletion(in: comparison)
        let problem = contradiction ?? "the watch of \(name) lags behind the API server"
        logger.warning("the cache is listed again", metadata: ["reason": "\(problem)"])
        relist(contradiction: contradiction)
        return problem
    }

    /// Confirms the cache after `InformerLimits.quietLimit` without news, and within that time after its watch was
    /// interrupted. Runs until the task is cancelled.
    func confirmWhileInDoubt() async {
        guard await waitUntilSynced() else { return }
        while !Task.isCancelled {
            var pause = limits.quietLimit - (sinceLastContact ?? .zero)
            if pause <= .zero || wasInterrupted {
                if let problem = await confirm(), !Task.isCancelled {
                    logger.info("a cache could not be confirmed", metadata: ["error": "\(problem)"])
                }
                pause = limits.quietLimit / 7
            }
            do { try await clock.sleep(for: pause) } catch { return }
        }
    }

    private func catchesUp(with comparison: CacheComparison, by changes: AsyncStream<Change<Object>>) async -> Bool {
        if comparison.awaited.isEmpty { return true }
        let timer = SilenceTimer(clock, limit: limits.catchUpLimit)
        return await timer.run { await self.wait(for: comparison.awaited, in: changes) }.answer == true
    }

    /// Names an object that the list lacks and the cache still has, although the watch has passed the list.
    private func missedDeletion(in comparison: CacheComparison) -> String? {
        guard ResourceVersion.hasReached(position, comparison.listVersion) else { return nil }
        let kept = comparison.awaited.first { key, change in
            guard change.version == nil, let cached = store[key] else { return false }
            return ResourceVersion.hasReached(comparison.listVersion, cached.resourceVersion)
        }
        return kept.map { "the API server does not have \($0.key), but the watch reported no deletion" }
    }
}
