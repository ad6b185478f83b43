import JSON
import KubeCore
import Logging
import Providers

extension Escalations {
    static let manager = "interlock-escalations"

    /// Reads which messages were sent; nil if they cannot be read now.
    func readMemory(through client: any ClusterClient) async -> EscalationMemory? {
        guard let reference else { return EscalationMemory() }
        do {
            let map = try await client.get(reference)
            let data = map?["data"]?.objectValue ?? JSONObject()
            var texts: [String: String] = [:]
            for member in data { texts[member.key] = member.value.stringValue }
            return EscalationMemory(data: texts)
        } catch {
            logger.warning(
                "cannot read which notifications were sent; no notification is sent until this succeeds",
                metadata: ["error": "\(error)"])
            return nil
        }
    }

    /// Starts to write the memory if it has changed. Does not wait; there is one write at a time.
    func save(
        _ work: inout Work, through client: any ClusterClient, _ start: (@escaping @Sendable () async -> Void) -> Void
    ) {
        let memory = work.machine.memory
        guard let reference, !work.isSaving, memory != work.saved else { return }
        work.isSaving = true
        work.saved = memory
        start { [self] in
            // A shutdown must not cancel it. With a write of unknown outcome, the leader cannot release its lease, and
            // agents cannot write until that has expired.
            let isDone: Bool = await Waiting.withGrace(.seconds(5)) { [self] in
                await write(memory, to: reference, through: client)
            }
            // Waits, so that many changes become one write.
            do { try await clock.sleep(for: isDone ? .seconds(1) : .seconds(30)) } catch { return }
            withInbox { $0.isSaved = isDone }
            wake()
        }
    }

    private func write(
        _ memory: EscalationMemory, to reference: ResourceReference, through client: any ClusterClient
    ) async -> Bool {
        var data = JSONObject()
        for (key, text) in memory.data { data[key] = .string(text) }
        let manifest: JSONValue = [
            "apiVersion": "v1", "kind": "ConfigMap",
            "metadata": [
                "name": .string(reference.key.name), "namespace": .string(reference.key.namespace),
                "labels": ["app.kubernetes.io/name": "interlock", "app.kubernetes.io/part-of": "interlock"],
            ],
            "data": .object(data),
        ]
        do {
            _ = try await client.apply(reference, manifest, as: Self.manager, mode: ApplyMode(isForced: true))
            return true
        } catch {
            logger.warning(
                "cannot store which notifications were sent; some may be sent again after a restart",
                metadata: ["error": "\(error)"])
            return false
        }
    }

    private var reference: ResourceReference? {
        configuration.memory.map { ResourceReference(kind: .configMap, key: $0) }
    }
}
