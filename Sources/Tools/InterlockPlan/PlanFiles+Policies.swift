import Controllers
import Gate
import InterlockAPI
import InterlockCheck
import InterlockClient
import KubeCore
import Planning
import Previews

extension PlanFiles {
    /// What the policies of the files would stop and do if they were enforced.
    ///
    /// - Parameters:
    ///   - admission: the admission policies that the controller needs, for its namespace.
    ///   - progress: is called with a line about what happens.
    package func policyPreviews(
        in session: ClusterSession, since: Timestamp, expecting admission: (String) throws -> ExpectedAdmission,
        progress: @Sendable (String) -> Void = { _ in }
    ) async throws -> [PolicyPreview] {
        let controller = try await session.namespaceOfController()
        progress("Reading pools, tasks and ledgers…")
        let verdicts: RecordedVerdicts = try await session.verdicts(in: [""], since: since)
        return try await PlanPreviewer.run(
            client: session.client, requester: .caller(try await session.caller().user),
            expected: try admission(controller), namespace: controller
        ) { [policies] previewer in
            if let problem = try previewer.snapshot().problem { throw ClientError(.invalid, problem) }
            return try await previewer.previews(
                of: policies, since: since, records: verdicts.records,
                missing: verdicts.gaps.map { ($0.namespace, $0.reason) }
            ) { done, all in
                progress("Evaluating change \(done + 1) of \(all)…")
            }
        }
    }

}
