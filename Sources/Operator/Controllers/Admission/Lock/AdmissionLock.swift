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

    /// Runs `body` alone. If it wrote an admission, it returns the entry for it.
    func withLock<Result: Sendable>(
        _ body: () async throws -> (Result, AssumedAdmissions.Entry?)
    ) async throws -> Result {
        try await lock.withLock {
            let (result, entry) = try await body()
            if let entry { assumed.add(entry) }
            return result
        }
    }

    /// Decides alone, and writes the admission of a task after the lock is free.
    ///
    /// The admission counts for all later decisions as soon as `decide` returns its entry, and until the API server has
    /// certainly refused it. So the next decision need not wait for the answer.
    ///
    /// - Returns: the decision, and what became of the write; nil for a decision without an entry.
    func admitting<Decision: Sendable>(
        _ decide: () async throws -> (Decision, AssumedAdmissions.Entry?),
        then write: (Decision) async throws -> StatusWrite
    ) async throws -> (decision: Decision, write: StatusWrite?) {
        let (decision, admitted) = try await withLock {
            let (decision, entry) = try await decide()
            return ((decision, entry.map { (entry: $0, number: underWay.begin()) }), entry)
        }
        guard let admitted else { return (decision, nil) }
        defer { underWay.end(admitted.number) }
        do {
            let result = try await write(decision)
            if result == .outdated { assumed.withdraw(admitted.entry) }
            return (decision, result)
        } catch {
            if Self.isRejection(error) { assumed.withdraw(admitted.entry) }
            throw error
        }
    }

    /// Returns when each admission that began before this call has been written, or has failed.
    func waitForAdmissions() async {
        await lock.withLock {}
        await underWay.wait()
    }

    /// Writes an admission while the lock is held.
    ///
    /// If the answer is lost, the write may have happened or may still happen. The budget then keeps room for it until
    /// the cache shows another version of the object. The requester's retry writes that version, and its own
    /// reservation does not count against it.
    func writing<Result: Sendable>(
        _ entry: AssumedAdmissions.Entry?, _ write: () async throws -> Result
    ) async throws -> Result {
        do {
            return try await write()
        } catch {
            if let entry, !Self.isRejection(error) { assumed.add(entry.uncertain) }
            throw error
        }
    }

    /// Whether the API server certainly wrote nothing. After a timeout or a server error that is unknown.
    private static func isRejection(_ error: any Error) -> Bool {
        guard let answer = error as? Status else { return false }
        return 400..<500 ~= answer.code && !answer.hasCode(.requestTimeout)
    }
}
