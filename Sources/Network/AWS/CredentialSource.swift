/// Has valid keys for each request, and renews them before they end. Requests that need new keys share one fetch.
package actor CredentialSource {
    private let signIn: SignIn
    private let environment: [String: String]
    private let read: SignIn.FileReader
    private var kept: KeptCredentials = KeptCredentials()
    private var fetch: Task<Result<AWSCredentials, AWSError>, Never>?

    /// Fetches nothing yet, so that an outage of the token service does not keep a program from starting.
    ///
    /// - Parameter environment: names the proxy and the authorities for the token service.
    package init(_ signIn: SignIn, environment: [String: String] = [:], read: @escaping SignIn.FileReader) {
        self.signIn = signIn
        self.environment = environment
        self.read = read
    }

    /// - Parameter now: in seconds since 1970.
    package func credentials(at now: Int64) async throws(AWSError) -> AWSCredentials {
        if let answer = kept.answer(at: now) { return try answer.get() }
        let fetch = fetch ?? Task { await self.renew(at: now) }
        self.fetch = fetch
        return try await fetch.value.get()
    }

    /// Call it when a server refuses the keys. New ones are then fetched within seconds.
    package func doubt() { kept.doubt() }

    private func renew(at now: Int64) async -> Result<AWSCredentials, AWSError> {
        defer { fetch = nil }
        do throws(AWSError) {
            let keys = try await signIn.fetch(read: read, environment: environment)
            guard keys.expiry.map({ now < $0 }) ?? true else {
                throw signIn.failure("the new keys have already expired; check the clock of this machine")
            }
            return kept.record(.success(keys), at: now)
        } catch {
            return kept.record(.failure(error), at: now)
        }
    }
}
