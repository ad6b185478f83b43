import KubeCore
import KubeRuntime

/// Serializes admissions, so that two changes never use the same remaining budget.
final class AdmissionLock: Sendable {
    /// The admissions that caches may not show yet.
    let assumed: AssumedAdmissions
    private let lock = AsyncLock()
    private let underWay = WritesUnderWay()

    init(cluster: ClusterCache) {
        assumed = AssumedAdmissions(cluster: cluster)
    }

    /// Runs `body` while no admission is being decided. Use it to update records that decisions read, such as ledgers.
    func betweenAdmissions<Result: Sendable>(_ body: () async throws -> Result) async rethrows -> Result {
        try await lock.withLock(body)
    }

    /// What `decide` has found under the lock.
    enum Decision<Result: Sendable>: Sendable {
        case stop(Result)
        /// Admits the change. The entry is what it adds to limits and budgets; nil if it adds nothing.
        case admit(Result, AssumedAdmissions.Entry?)
    }

    /// Decides under the lock, and writes the admission after releasing it. Only `AdmissionPipeline` calls this.
    ///
    /// Later decisions count the admission from when `decide` returns, unless the API server definitely rejects the
    /// write, so they need not wait for the write. If the response is lost, the admission counts until the cache shows
    /// another version of the object.
    ///
    /// - Parameter record: what must be stored first. If it fails, the admission is neither written nor counted.
    /// - Returns: the result, and the outcome of the write, which is nil if nothing was admitted.
    func admitting<Result: Sendable>(
        _ decide: () async throws -> Decision<Result>, waitingFor record: (Result) async throws -> Void = { _ in },
        then write: (Result) async throws -> StatusWrite
    ) async throws -> (result: Result, write: StatusWrite?) {
        let (decision, number) = try await lock.withLock { () -> (Decision<Result>, Int?) in
            let decision = try await decide()
            guard case .admit(_, let entry) = decision else { return (decision, nil) }
            if let entry { assumed.add(entry.uncertain) }
            return (decision, underWay.begin())
        }
        defer { if let number { underWay.end(number) } }
        switch decision {
        case .stop(let result): return (result, nil)
        case .admit(let result, let entry):
            do { try await record(result) } catch {
                if let entry { assumed.settle(entry, isWritten: false) }
                throw error
            }
            do {
                let written = try await write(result)
                if let entry { assumed.settle(entry, isWritten: written == .written) }
                return (result, written)
            } catch {
                if let entry, Self.isRejection(error) { assumed.settle(entry, isWritten: false) }
                throw error
            }
        }
    }

    /// Returns when each admission that began before this call has been written, or has failed.
    func waitForAdmissions() async {
        await lock.withLock {}
        await underWay.wait()
    }

    /// Whether the API server definitely wrote nothing. After a timeout or a server error, the outcome is unknown.
    private static func isRejection(_ error: any Error) -> Bool {
        guard let answer = error as? Status else { return false }
        return 400..<500 ~= answer.code && !answer.hasCode(.requestTimeout)
    }
}
