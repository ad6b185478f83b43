import InterlockClient
import JSON
import KubeClient
import KubeCore
import Logging

extension ClusterSession {
    /// Calls `body` with every object of a kind, and again after each change, until the task is cancelled. After an
    /// error it restarts.
    func followAll(
        _ kind: ResourceKind, logger: Logger, deleted: (JSONValue) async throws -> Void = { _ in },
        _ body: (JSONValue) async throws -> Void
    ) async {
        while !Task.isCancelled {
            do {
                for try await event in try await client.watch(
                    kind, options: WatchOptions(timeout: CompanyStage.watchTimeout))
                {
                    switch event {
                    case .added(let object), .modified(let object): try await body(object.value)
                    case .deleted(let object): try await deleted(object.value)
                    case .bookmark, .error: break
                    }
                }
            } catch {
                if Task.isCancelled { return }
                logger.info("restarting a simulation", metadata: ["kind": "\(kind.kind)", "error": "\(error)"])
                do { try await Task.sleep(for: .milliseconds(200)) } catch { return }
            }
        }
    }
}
