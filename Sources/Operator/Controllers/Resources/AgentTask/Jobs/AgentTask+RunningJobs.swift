import InterlockAPI
import KubeCore
import Providers

extension AgentTask {
    /// Reads the Jobs from the API server, because an inactive task no longer tracks them in its status.
    func hasRunningJob(by client: ReadingClient) async throws -> Bool {
        for job in status.steps.compactMap(\.job) where job.endedAt == nil && !job.name.isEmpty {
            let key = ObjectKey(namespace: metadata.namespace, name: job.name)
            guard let live = try await client.find(ResourceReference(kind: .job, key: key)) else { continue }
            if live.jobEnd == nil { return true }
        }
        return false
    }
}
