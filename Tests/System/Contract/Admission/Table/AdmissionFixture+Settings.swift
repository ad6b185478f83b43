import Controllers
import JSON
import KubeClient

extension AdmissionRow {
    static let foreignKeyRemedy =
        "; if another webhook adds it, list it in foreignAnnotations or foreignLabels of the installation"
}

extension AdmissionFixture {
    /// Runs `body` while the admission policies have these settings.
    ///
    /// - Parameter probe: a write whose outcome shows that the API server has loaded them.
    func with(_ settings: [AdmissionSetting: [String]], changing probe: AdmissionRow, _ body: () async throws -> Void)
        async throws
    {
        func isAllowed() async throws -> Bool {
            do {
                _ = try await perform(probe)
                return true
            } catch let error as APIError where error.isForbidden {
                return false
            }
        }
        let versions = try sandbox.server.policies()
            .map { (shipped: $0, changed: settings.reduce($0) { $1.key.setting($1.value, in: $0) }) }
            .filter { $0.shipped != $0.changed }
        let before = try await isAllowed()
        // The shipped policies must be in force again for the next tests in any case.
        let result: Result<Void, any Error>
        do {
            for policy in versions { try await sandbox.server.applyManifest(policy.changed) }
            try await eventually("the settings to be in force") { try await isAllowed() != before }
            result = .success(try await body())
        } catch {
            result = .failure(error)
        }
        for policy in versions { try await sandbox.server.applyManifest(policy.shipped) }
        try await eventually("the shipped policies to be in force") { try await isAllowed() == before }
        try result.get()
    }
}
