import ClusterAccess
import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Providers

extension APIClient {
    /// The ConfigMap whose readers can see the values of a direct write that creates an object.
    func keyHolderOfCreations(in namespace: String) async throws(APIError) -> JSONValue {
        try await get(.configMap, namespace: namespace, name: RequestedWrite.keyHolderOfCreations)
    }
}

extension ClusterSession {
    /// Nil on a server for tests, which has no such ConfigMap.
    func keyHolderForSealing(_ target: ChangeTarget) async throws -> JSONValue? {
        do throws(APIError) { return try await client.keyHolderOfCreations(in: namespace) } catch {
            if error.isNotFound { return nil }
            guard error.isForbidden else { throw error }
            throw ClientError(
                .forbidden,
                printable(
                    "\(target.kind.name) \(target.name) has values that the task must not show to all its readers; to encrypt them, you need get on the ConfigMap \(RequestedWrite.keyHolderOfCreations) in namespace \(namespace)"
                ))
        }
    }

    /// The spec with the whole patches of its writes. Throws if the user cannot decrypt one.
    package func opened(_ task: AgentTaskSpec) async throws -> AgentTaskSpec {
        var task = task
        for (index, write) in task.writes.enumerated() where write.sealed != nil && write.verb != .connect {
            guard let opened = write.opened(with: try await keyHolder(of: write)) else {
                throw ClientError(
                    .conflict,
                    printable(
                        "\(write.target.kind.name) \(write.target.name) has changed again, so the values of the write can no longer be decrypted; edit its manifest manually"
                    ))
            }
            task.writes[index] = opened
        }
        return task
    }

    /// The objects that the writes update, by the name of the write, without those that are gone or that the user may not
    /// read.
    package func updatedTargets(of task: AgentTaskSpec) async throws -> [String: JSONValue] {
        var targets: [String: JSONValue] = [:]
        for write in task.writes where write.verb == .update {
            do {
                targets[write.name] = try await keyHolder(of: write)
            } catch let status as Status where status.code == 403 {
                continue
            } catch let error as APIError where error.isForbidden {
                continue
            }
        }
        return targets
    }

    private func keyHolder(of write: RequestedWrite) async throws -> JSONValue? {
        if write.verb == .create { return try await client.keyHolderOfCreations(in: namespace) }
        let access = APIClusterClient(client)
        guard
            let kind = try await access.resourceKind(
                write.target.kind.name, apiVersion: write.target.apiVersion ?? "v1")
        else { return nil }
        let key = ObjectKey(namespace: kind.isNamespaced ? namespace : "", name: write.target.name)
        return try await access.get(ResourceReference(kind: kind, key: key))
    }
}
