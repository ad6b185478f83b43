import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Keeps `UsedSignatures` in a ConfigMap of the controller's namespace.
struct SignatureRecord: Sendable {
    private static let name: String = "interlock-signatures"

    private let context: ControllerContext
    private let reference: ResourceReference
    private let uid: String
    private let statements: [PlanStatement]
    private let used: UsedSignatures
    private let exists: Bool

    /// Reads the record, and marks the signatures from pull requests that may count. Nil if the object has none.
    init?(checking notes: inout [ApprovalAnnotation], on uid: String, _ context: ControllerContext) async throws {
        let found = notes.map(\.manifestStatement)
        statements = found.compactMap(\.self)
        guard !statements.isEmpty else { return nil }
        self.context = context
        self.uid = uid
        reference = ResourceReference(
            kind: .configMap, key: ObjectKey(namespace: context.cluster.signerFilesNow.namespace, name: Self.name))
        let stored = try await context.client.get(reference)
        exists = stored != nil
        // A restore into another cluster can lose the record. It also recreates all policies, so the oldest policy's
        // creation time marks how far back the record is complete.
        let created = context.cluster.policies.store.objects.compactMap { $0.value?.metadata.creationTimestamp }
        used = UsedSignatures(
            entries: stored?["data"]?.objectValue ?? [:], since: created.compactMap(Timestamp.init(parsing:)).min())
        for (index, statement) in found.enumerated() {
            guard let statement else { continue }
            notes[index].authorCheck =
                context.identity.reason(against: statement).map { .refused($0) } ?? used.check(statement, on: uid)
        }
    }

    /// Must succeed before the admission is written. If that then fails, the signatures still count for this object.
    func use(_ given: [GivenApproval]) async throws {
        guard let data = used.patch(using: statements, among: given, on: uid, now: context.now()) else { return }
        let client = context.client(of: self)
        if exists {
            _ = try await client.merge(reference, ["data": .object(data)], into: .object)
        } else {
            _ = try await client.create(.configMap, in: reference.key.namespace, reference.record(with: data))
        }
    }
}
