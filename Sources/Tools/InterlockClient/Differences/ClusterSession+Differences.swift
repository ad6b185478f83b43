import ClusterAccess
import Differences
import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore

extension ClusterSession {
    /// The differences of the object's plan, in the order of its changes. What cannot be read is a `gap`, not an error.
    ///
    /// Reads each target once, with the rights of this session.
    package func differences(of object: GuardedObject) async -> [ChangeDifference] {
        var reader = TargetReader(client: client, object: object)
        var differences: [ChangeDifference] = []
        for planned in object.plan?.changes ?? [] {
            differences.append(ChangeDifference(planned, sources: await reader.sources(of: planned)))
        }
        return differences
    }
}

/// Reads what the status of a plan leaves out.
private struct TargetReader {
    private let client: APIClient
    private let object: GuardedObject
    private let task: JSONValue?
    private var kinds: [TargetKind: ResourceKind] = [.gpuNodePool: GPUNodePool.kind, .agentConfig: AgentConfig.kind]

    init(client: APIClient, object: GuardedObject) {
        self.client = client
        self.object = object
        task = object.task?.json
    }

    mutating func sources(of planned: PlannedChange) async -> PlanSources {
        var sources = PlanSources()
        sources.task = task
        sources.isCurrent = !object.isPlanOutdated
        let admitted = object.admittedTargets.first { $0.change == planned.name }
        sources.earlier = admitted?.earlier.map { .object($0.spec) }
        do {
            if planned.uid != nil, let kind = try await kind(of: planned) {
                let target = try await client.get(
                    kind, namespace: kind.isNamespaced ? object.metadata.namespace : "", name: planned.target)
                sources.object = target
                try add(target, of: planned.kind, to: &sources)
                sources.absence = .changed
                if let admitted, !planned.kind.isOwn { try add(earlier: admitted, on: target, to: &sources) }
            } else if object.task?.writes.first(where: { $0.name == planned.name })?.sealed != nil {
                sources.keyHolder = try await client.keyHolderOfCreations(in: object.metadata.namespace)
            }
        } catch {
            let failure = ClientError(error)
            let resource = (planned.uid == nil ? .configMap : kinds[planned.kind]).map {
                $0.plural + ($0.group.isEmpty ? "" : "." + $0.group)
            }
            sources.absence =
                switch failure.kind {
                case .notFound: .changed
                case .forbidden: .forbidden(resource: resource ?? planned.kind.rawValue)
                default: .failed(failure.message)
                }
        }
        // No role brings back what the change has overwritten.
        let isAdmitted =
            task == nil ? !object.isWaiting && object.admittedBy?.digest == object.plan?.digest : object.wasAdmitted
        if isAdmitted, sources.absence == .changed { sources.absence = .admitted }
        return sources
    }

    /// Nil for a target that the task does not name, such as the workload of an autoscaler.
    private mutating func kind(of planned: PlannedChange) async throws -> ResourceKind? {
        if let known = kinds[planned.kind] { return known }
        guard let version = object.task?.targets.first(where: { $0.kind == planned.kind })?.apiVersion
        else {
            return nil
        }
        kinds[planned.kind] = try await APIClusterClient(client).resourceKind(planned.kind.name, apiVersion: version)
        return kinds[planned.kind]
    }

    /// Adds the content that a target had before an admitted change. The key for its earlier values is on the target.
    private func add(earlier admitted: AdmittedTarget, on target: JSONValue, to sources: inout PlanSources) throws {
        let annotations = try ObjectMeta(json: target["metadata"] ?? [:]).annotations
        guard let earlier = admitted.unsealed(with: annotations).earlier else { return }
        let content = target[admitted.kind.contentField] ?? [:]
        sources.before.append(content.merging(patch: .object(earlier.patch(over: admitted.spec ?? [:], in: content))))
    }

    private func add(_ target: JSONValue, of kind: TargetKind, to sources: inout PlanSources) throws {
        let wanted: JSONValue
        switch kind {
        case .gpuNodePool:
            let pool = try GPUNodePool(json: target)
            sources.before = [pool.status.withoutLeases, pool.status.admitted].compactMap { $0?.json }
            wanted = pool.status.plannedSpec(of: pool.spec).json
        case .agentConfig:
            let agent = try AgentConfig(json: target)
            sources.before = agent.status.admitted.map { [$0.json] } ?? []
            wanted = agent.spec.json
        default:
            sources.before = [target[kind.contentField] ?? [:]]
            return
        }
        guard task == nil else { return }
        sources.after = wanted
        let generation = target[path: "metadata", "generation"]?.integerValue
        sources.isCurrent = sources.isCurrent && generation == Int64(object.metadata.generation)
    }
}
