import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Controllers

@Suite("Edits of sync accounts")
struct SyncedEditTests {
    private static let flux = "system:serviceaccount:flux-system:flux"
    private static let byCarol = [InterlockKey.changedBy: "carol", InterlockKey.changedGeneration: "2"]

    private static func versions(_ accounts: [String], _ generation: Int = 1) -> PolicyVersions {
        PolicyVersions(PolicyFixture.versions(generation).all, syncAccounts: accounts)
    }

    private func read(
        _ annotations: [String: String], generation: Int = 3, admitted: Int = 1, accounts: [String] = [flux],
        after earlier: Provenance? = nil, _ change: (inout ObjectMeta) -> Void = { _ in }
    ) -> Provenance {
        var (metadata, admission, status) = (
            ProvenanceTests.metadata(annotations, generation: generation), AdmittedBy(), ApprovalStatus()
        )
        change(&metadata)
        (admission.generation, status.proof) = (admitted, earlier?.proof)
        let policies = PoliciesInForce(versions: Self.versions(accounts), since: ProvenanceTests.since)
        return Provenance(.proven(by: policies), of: metadata, earlier: status, subject: .editor, admitted: admission)
    }

    @Test("a generation without an author is the sync account's, but only where one is named")
    func attribution() {
        #expect(read([:]).requester == Self.flux && read([:]).proof?.syncAccount == Self.flux)
        #expect(read([:]).requesterGroups?.contains("system:serviceaccounts:flux-system") == true)
        #expect(read([:], accounts: []).requester == nil)
        #expect(read([SyncedEdit.accountKey: "alice"]).requester == nil)
        #expect(read(Self.byCarol, generation: 2).requester == "carol")
    }

    @Test("a sync does not hide a person whose edit is pending, and a person does not hide the sync")
    func coEditors() {
        #expect(read(Self.byCarol).coEditors == ["carol"])
        #expect(read(Self.byCarol, admitted: 2).coEditors.isEmpty)
        let later = read(Self.byCarol.merging([InterlockKey.alsoChangedBy: "*"]) { $1 }, generation: 2, admitted: 0)
        #expect(later.requester == "carol" && later.coEditors == [Self.flux])
    }

    @Test("neither a task's write that was not adopted, nor a deletion, nor an older edit is attributed to it")
    func others() {
        let settled = read([InterlockKey.plan: "first"], generation: 1)
        #expect(read([InterlockKey.plan: "first"], after: settled).requester == Self.flux)
        #expect(read([InterlockKey.plan: "second"], after: settled).requester == nil)
        #expect(read([:]) { $0.deletionTimestamp = $0.creationTimestamp }.requester == nil)
        #expect(read([:]) { $0.creationTimestamp = "2020-01-01T00:00:00Z" }.requester == nil)
    }

    @Test("a change of the accounts starts a new proof")
    func continuity() {
        let earlier = EnforcementRecord(namespace: "n", versions: Self.versions([])).manifest()
            .merging(patch: ["metadata": ["creationTimestamp": "2026-01-01T00:00:00Z"]])
        #expect(EnforcementRecord(namespace: "n", versions: Self.versions([], 2)).predecessor(in: earlier) != nil)
        #expect(
            EnforcementRecord(namespace: "n", versions: Self.versions([Self.flux], 2)).predecessor(in: earlier) == nil)
    }
}
