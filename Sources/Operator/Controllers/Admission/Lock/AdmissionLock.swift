import KubeCore
import KubeRuntime

/// Admits one change at a time, so that two changes never use the same rest of a budget.
final class AdmissionLock: Sendable {
    /// The admissions that caches may not show yet.
    let assumed: AssumedAdmissions
    private let lock = AsyncLock()
    private let underWay = WritesUnderWay()

    init(cluster: ClusterCache) {
        assumed = AssumedAdmissions(cluster: cluster)
    }

    /// Runs `body` while no admission is being decided. For the records that decisions read, such as ledgers.
    func betweenAdmissions<Result: Sendable>(_ body: () async throws -> Result) async rethrows -> Result {
        try await lock.withLock(body)
    }

    /// What `decide` has found under the lock.
    enum Decision<Result: Sendable>: Sendable {
        case stop(Result)
        /// With what the admission adds to limits and budgets; nil if it adds nothing.
        case admit(Result, AssumedAdmissions.Entry?)
    }

    /// Decides alone, and writes an admission after the lock is free. Only `AdmissionPipeline` calls this.
    ///
    /// The admission counts for all later decisions as soon as `decide` returns, and until the API server has certainly
    /// refused it. So the next decision does not have to wait for the write. If the answer is lost, the admission counts
    /// until the cache shows another version of the object.
    ///
    /// - Returns: the result, and what became of the write; nil if nothing was admitted.
    func admitting<Result: Sendable>(
        _ decide: () async throws -> Decision<Result>, then write: (Result) async throws -> StatusWrite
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

    /// Whether the API server certainly wrote nothing. After a timeout or a server error that is unknown.
    private static func isRejection(_ error: any Error) -> Bool {
        guard let answer = error as? Status else { return false }
        return 400..<500 ~= answer.code && !answer.hasCode(.requestTimeout)
    }
}
