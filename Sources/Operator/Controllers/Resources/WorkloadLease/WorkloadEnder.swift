import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning
import Providers

/// Takes one `LeaseStep`: it reads the workload, and sends the step's writes.
struct WorkloadEnder: Sendable {
    /// As the ledger has it.
    let stored: WorkloadLease
    let lease: WorkloadLease
    let pipeline: AdmissionPipeline
    let reader: LeaseReader
    let costs: LeaseCosts?

    private var context: ControllerContext { pipeline.context }

    /// Nil if an admission has changed the lease meanwhile. An error of the API server becomes the state of the lease.
    func step(term: LeaseStep.Term?, isNeighborShrinking: Bool) async throws -> LeaseStep? {
        var reading: LeaseReading
        do { reading = try await read(term: term) } catch {
            try Task.checkCancellation()
            return LeaseStep(lease, unreadableBecause: reason(error, to: "read it"), term: term, at: context.now())
        }
        reading.isNeighborShrinking = isNeighborShrinking
        var step = LeaseStep(lease, reading, term: term, at: context.now())
        if !step.writes.isEmpty, isHeldByHalts, let live = reading.live {
            do { try await confirmPolicies() } catch {
                (reading.surroundings, reading.problem) = (nil, reason(error, to: "confirm that no halt holds it"))
            }
            reading.halt = halt(of: live)
            step = LeaseStep(lease, reading, term: term, at: context.now())
        }
        // A pod that a person has relabeled is not among the workload's own, so the report of the end looks for it.
        if lease.isStopping, step.lease.endedAt != nil, lease.ending.isCreated == true, reading.surroundings != nil {
            do { reading.hasLeftPods = try await hasLeftPods() } catch {
                (reading.surroundings, reading.problem) = (nil, reason(error, to: "look for pods that have left it"))
            }
            step = LeaseStep(lease, reading, term: term, at: context.now())
        }
        guard step.writes.isEmpty || context.cluster.workloadLeases.contains(stored) else { return nil }
        for write in step.writes {
            do { try await context.account(.ending).ifNeeded { try await send(write) } } catch {
                try Task.checkCancellation()
                let status: Status? = error as? Status
                if status?.hasCode(.notFound) == true { continue }
                step.fail(
                    because: reason(error, to: write.action),
                    isLasting: status?.hasCode(.badRequest, .forbidden, .invalid) == true)
            }
        }
        return step
    }

    private func read(term: LeaseStep.Term?) async throws -> LeaseReading {
        var reading = LeaseReading(live: try await reader.workload(of: lease))
        (reading.costs, reading.awaitedTasks) = (costs, reader.openTasks.filter(lease.awaits))
        reading.currency = context.cluster.prices(at: context.now()).currency
        guard let live = reading.live else {
            if lease.from != nil, lease.endedAt == nil { reading.hasLeftPods = try await hasLeftPods() }
            return reading
        }
        if let uid = live[path: "metadata", "uid"]?.stringValue, lease.uid ?? uid != uid {
            reading.isAdmittedAgain = list.hasAdmitted(uid, inPlaceOf: lease)
            return reading
        }
        reading.isAdmittedAgain = lease.formerOwner != nil && list.hasAdmitted(ownerOf: lease)
        let scaled: JSONValue? = try await reader.workload(scaledBy: live, lease)
        reading.isScaledWorkloadKept = scaled?.hasKeepAnnotation == true
        if LeaseStep.needsSurroundings(lease, of: live, term: term, at: context.now()) {
            if isHeldByHalts { reading.halt = halt(of: live) }
            do {
                if let scaled, let scaledLease = lease.lease(scaledBy: live), lease.ending.isCreated != true {
                    reading.scaled = (scaled, try await reader.surroundings(of: scaled, scaledLease))
                }
                reading.surroundings = try await reader.surroundings(of: live, lease)
            } catch {
                reading.problem = reason(error, to: "read its pods and what they depend on")
            }
        }
        let isOver: Bool = lease.term(within: term).map { $0.until <= context.now() } ?? false
        // Without any write, a workload can finish or lose its autoscaler, and a Job can have fewer completions left than pods.
        let mayHaveChanged: Bool =
            lease.pendingUntil != nil || ![.job, .pod].contains(lease.kind) || live[path: "status", "succeeded"] != nil
        let needsSize: Bool =
            lease.grant != nil && lease.endedAt == nil && lease.noticeAt == nil && mayHaveChanged && !isOver
        let isTakenOver: Bool =
            reading.isScaledWorkloadKept || lease.isTakenOver(live)
            || reading.surroundings?.autoscalers.contains(where: \.hasKeepAnnotation) == true
        if needsSize || isTakenOver {
            do {
                let change: TargetChange = try await WorkloadReader(context, in: lease.namespace).described(
                    TargetChange(unchanged: scaled ?? live))
                let input: GateInput = try context.cluster.snapshot(at: context.now()).evaluate(request(for: change))
                if needsSize { reading.size = input.leasedSize(after: lease.size) }
                if isTakenOver {
                    (reading.requestedHourly, reading.isAutoscaled) = (
                        input.requestedHourly, change.mostReplicas != nil
                    )
                }
            } catch  where !needsSize {
                // A takeover must not wait for its price. Its notice then has the last known one.
                try Task.checkCancellation()
            } catch let status as Status where status.hasCode(.forbidden) {
                // It keeps its room in the grant, and its notice must not wait for a permission.
            }
        }
        return reading
    }

    private var list: WorkloadList {
        WorkloadList(context.cluster.workloadLedger.current?.status ?? SpendLedgerStatus())
    }

    private func hasLeftPods() async throws -> Bool {
        if let scaled = lease.scaledWorkload(in: list) {
            let lasting: Int64 = lease.ending.patch.compactMap(\.value.integerValue).max() ?? 0
            return try await reader.workload(of: scaled)?[path: "spec", "replicas"]?.integerValue ?? 0 > lasting
        }
        return lease.hasOrphans(among: try await reader.possibleOrphans(of: lease), beside: list.leases)
    }

    private var isHeldByHalts: Bool { lease.ending.isCreated != true && lease.isRevoked != true }

    private func confirmPolicies() async throws {
        // Any policy of the cluster can change at this moment, and the cache has it a round trip later.
        var isCurrent: Bool = false
        for _ in 0..<4 where !isCurrent { isCurrent = try await pipeline.admission.knowsAllPolicies() }
        guard isCurrent else { throw ControllerError.outdatedPolicies }
    }

    private func halt(of live: JSONValue) -> String? {
        let ended: JSONValue = live.merging(patch: ["spec": .object(lease.ending.patch)])
        let change: TargetChange = ObjectWrite(from: live, to: ended).change(named: "lease")
        let halt: WriteObjection? = pipeline.admission.objection(
            to: request(for: change), for: .upkeep, agent: .known(context.cluster.agent(of: lease)), at: context.now())
        return halt.map { "\($0.message); interlock halt --end-workloads ends it during the halt" }
    }

    private func send(_ write: LeaseStep.Write) async throws {
        let client: any ClusterClient = context.client(of: self)
        func reference(_ kind: ResourceKind, _ object: JSONValue) -> ResourceReference {
            ResourceReference(
                kind: kind,
                key: ObjectKey(namespace: lease.namespace, name: object[path: "metadata", "name"]?.stringValue ?? ""))
        }
        func uid(_ object: JSONValue) -> JSONValue { object[path: "metadata", "uid"] ?? .null }
        switch write {
        case .patch(let patch):
            if let reference = try await reader.reference(to: lease) {
                _ = try await client.merge(reference, patch, into: .object)
            }
        case .suspend(let job):
            _ = try await client.merge(
                reference(.job, job), ["metadata": ["uid": uid(job)], "spec": ["suspend": true]], into: .object)
        case .scaleToZero(let set):
            _ = try await client.merge(
                reference(.replicaSet, set), ["metadata": ["uid": uid(set)], "spec": ["replicas": 0]], into: .object)
        case .delete(let pod):
            // Somebody may have adopted or kept a bare pod since it was read.
            let version: String? = lease.kind == .pod ? pod[path: "metadata", "resourceVersion"]?.stringValue : nil
            try await client.delete(reference(.pod, pod), uid: uid(pod).stringValue ?? "", resourceVersion: version)
        case .shortenGrace(let pod):
            // With zero, the API server would remove the pod while its containers still run.
            try await client.delete(reference(.pod, pod), uid: uid(pod).stringValue ?? "", gracePeriodSeconds: 1)
        case .setActive(let queued, let isActive):
            guard let kind = try await reader.queuedWorkloadKind() else { return }
            let metadata: JSONValue = [
                "uid": uid(queued), "annotations": .object([InterlockKey.deactivated: isActive ? .null : "true"]),
            ]
            _ = try await client.merge(
                reference(kind, queued), ["metadata": metadata, "spec": ["active": .bool(isActive)]], into: .object)
        }
    }

    /// The message of a webhook could quote the workload, so only its name is kept.
    private func reason(_ error: any Error, to action: String) -> String {
        guard let status = error as? Status else { return "the controller cannot \(action): \(error)" }
        if status.isMissingRight { return "the controller may not \(action), which an administrator must grant" }
        let refuser: Substring? = status.message.firstMatch(
            of: #/(?:webhook|ValidatingAdmissionPolicy) ["'][\w.-]+["']/#)?.output
        return "\(refuser ?? "the API server") does not let the controller \(action) (\(status.code))"
    }

    private func request(for change: TargetChange) -> ChangeRequest {
        context.cluster.planner(in: lease.namespace).request(
            for: .object(uid: lease.uid ?? ""), by: Planner.Requester(user: lease.user), changes: [change])
    }
}

extension LeaseStep.Write {
    fileprivate var action: String {
        switch self {
        case .patch: "patch it"
        case .suspend: "suspend its Jobs"
        case .scaleToZero: "scale its ReplicaSets down"
        case .delete, .shortenGrace: "delete its pods"
        case .setActive: "patch its Workload in Kueue"
        }
    }
}

extension ClusterCache {
    /// An agent that has been removed matches policies by its name.
    func agent(of lease: WorkloadLease) -> RequestingAgent {
        let name: String = lease.agent ?? ""
        let config = agents.store[agentKey(name, in: lease.namespace)]?.content
        return AgentEligibility(name: name, namespace: lease.namespace, config: config).known
            ?? RequestingAgent(name: name, riskClass: .autonomous, isEnabled: false)
    }
}
