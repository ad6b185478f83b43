import Controllers
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Providers

extension TestCluster {
    /// Installs Interlock's CustomResourceDefinitions and waits until the server serves them.
    public func installDefinitions() async throws {
        for definition in CustomResourceDefinition.all {
            guard let name = definition[path: "metadata", "name"]?.stringValue else { continue }
            let address = ResourceReference(kind: .customResourceDefinition, key: ObjectKey(name: name))
            _ = try await access.apply(address, definition, as: "interlock-install", mode: .init(isForced: true))
            _ = try await expectObject(.customResourceDefinition, address.key, to: "be established") { json in
                json?.isTrue(condition: "Established") == true
            }
        }
    }

    /// Deletes all Interlock objects and delivered ConfigMaps from a server that tests share.
    public func wipe(through client: APIClient) async throws {
        let kinds = [
            ScheduledTask.kind, AgentTask.kind, GPUNodePool.kind, AgentConfig.kind, GuardPolicy.kind, PriceBook.kind,
            SpendLedger.kind,
            .configMap,
        ]
        for kind in kinds {
            let selector = kind == .configMap ? InterlockKey.agent : nil
            let list = try await client.listAll(kind, options: ListOptions(labelSelector: selector, limit: 500))
            for object in list.objects {
                let metadata = try ObjectMeta(json: object["metadata"] ?? [:])
                if kind == SpendLedger.kind { try await close(metadata.key) }
                try await access.delete(
                    ResourceReference(kind: kind, key: metadata.key), uid: metadata.uid, resourceVersion: nil)
            }
        }
        // Otherwise the next controller would hold every change until the deletion of the policies has settled.
        for record in try await client.listAll(
            .configMap, options: ListOptions(fieldSelector: "metadata.name=interlock-policies")
        ).objects {
            let metadata = try ObjectMeta(json: record["metadata"] ?? [:])
            try await access.delete(
                ResourceReference(kind: .configMap, key: metadata.key), uid: metadata.uid, resourceVersion: nil)
        }
    }

    /// Closes a ledger, like the controller at the end of its month. Only closed ledgers can be deleted.
    public func close(_ ledger: ObjectKey) async throws {
        let closed = Condition(
            type: ConditionType.ready, status: .yes, reason: "Closed", message: "everything is counted",
            observedGeneration: 1, lastTransitionTime: Timestamp(seconds: 0).description)
        _ = try await controller.access.merge(
            ResourceReference(kind: SpendLedger.kind, key: ledger), ["status": ["conditions": [closed.json]]],
            into: .status)
    }
}
