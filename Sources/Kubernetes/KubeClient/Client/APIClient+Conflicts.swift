import JSON
import KubeCore

/// How a read-modify-write is retried after a conflict.
public struct ConflictRetry: Sendable, Hashable {
    /// The number of attempts, including the first.
    public var attempts: Int
    /// The wait before the second attempt. It doubles for each further one, and jitter adds up to 100 %.
    public var delay: Duration

    public init(attempts: Int = 5, delay: Duration = .milliseconds(10)) {
        self.attempts = attempts
        self.delay = delay
    }
}

extension APIClient {
    /// Repeats `attempt` while it conflicts with another write.
    ///
    /// `attempt` must read the object again, because its last copy is outdated. The conflict of the last attempt is
    /// thrown, and any other error at once. A conflict between field managers is not retried.
    public func retryOnConflict<Answer>(
        _ policy: ConflictRetry = ConflictRetry(), _ attempt: () async throws(APIError) -> Answer
    ) async throws(APIError) -> Answer {
        var count = 1
        while true {
            do throws(APIError) {
                return try await attempt()
            } catch {
                let isOwnership = error.causes.contains(where: \.isFieldConflict)
                guard error.isConflict, !isOwnership, count < policy.attempts else { throw error }
                let wait = policy.delay * (1 << min(count - 1, 10))
                count += 1
                try await pause(wait * Double.random(in: 1...2), error.operation)
            }
        }
    }

    /// What the API server would store if the object were replaced, whatever was written since it was read.
    ///
    /// A controller can write the status at any moment, and a custom resource cannot be replaced without a version.
    package func dryRunUpdate(_ kind: ResourceKind, namespace: String, name: String, object: JSONValue)
        async throws(APIError) -> JSONValue
    {
        var (object, isOutdated): (JSONValue, Bool) = (object, false)
        return try await retryOnConflict { () async throws(APIError) in
            if isOutdated {
                let stored: JSONValue = try await get(kind, namespace: namespace, name: name)
                for field in ["resourceVersion", "uid"] { object["metadata"]?[field] = stored[path: "metadata", field] }
            }
            isOutdated = true
            return try await update(kind, namespace: namespace, name: name, object: object, dryRun: true)
        }
    }

    /// Reads an object, changes it and writes it back, and retries after a conflict.
    ///
    /// - Parameter change: returns the changed object, or nil to write nothing. It may be called more
    ///   than once. The version that was read is kept, so nothing that others wrote is lost.
    /// - Returns: the object as it is stored.
    public func modify(
        _ kind: ResourceKind, namespace: String = "", name: String, subresource: String? = nil,
        fieldManager: String? = nil, policy: ConflictRetry = ConflictRetry(), _ change: (JSONValue) -> JSONValue?
    ) async throws(APIError) -> JSONValue {
        try await retryOnConflict(policy) { () async throws(APIError) in
            let stored = try await get(kind, namespace: namespace, name: name)
            guard case .object(var object)? = change(stored) else { return stored }
            guard let version = stored[path: "metadata", "resourceVersion"] else {
                throw APIError(
                    .decoding("the object has no metadata.resourceVersion"),
                    operation: APIOperation(
                        verb: "get", resource: kind.qualifiedPlural, namespace: namespace, name: name))
            }
            var metadata = object["metadata"]?.objectValue ?? JSONObject()
            metadata["resourceVersion"] = version
            object["metadata"] = .object(metadata)
            return try await update(
                kind, namespace: namespace, name: name, object: .object(object), subresource: subresource,
                fieldManager: fieldManager)
        }
    }
}
