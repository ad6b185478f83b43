import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Logging
import Metrics
import Planning
import Previews
import Providers

/// Plans objects that are not written yet, with the same code as the controller and the data of a cluster.
package struct PlanPreviewer: Sendable {
    let context: ControllerContext
    let approvals: ApprovalVerifier
    let admission: AdmissionService
    let tasks: TaskReconciler
    private let requester: Requester
    /// What a verdict may miss, because the user may not read all namespaces; nil if nothing.
    package let caveat: String?

    /// Who asks for the changes.
    package enum Requester: Sendable {
        /// The user of the client, unless an existing object names somebody else.
        case caller(String)
        /// Another user, whatever the object says.
        case other(String, groups: [String])
    }

    private init(approvals: ApprovalVerifier, requester: Requester, caveat: String?) {
        self.caveat = caveat
        self.approvals = approvals
        context = approvals.context
        let lock = AdmissionLock(cluster: context.cluster)
        admission = AdmissionService(context: context, approvals: approvals, lock: lock, denials: DenialLog())
        let ledgers = Ledgers(
            context: context, lock: lock, machines: nil, history: nil, modelCosts: nil, requests: LedgerRequests(),
            running: nil)
        // Only the controller may write the annotations that name a task and its plan.
        tasks = TaskReconciler(
            context: context, approvals: approvals, pipeline: AdmissionPipeline(admission: admission, ledgers: ledgers),
            checks: nil, marksTargets: false)
        self.requester = requester
    }

    /// Watches the cluster while `body` runs.
    ///
    /// - Parameters:
    ///   - expected: the admission policies without which no approval counts.
    ///   - namespace: the controller's.
    ///   - subject: the namespace of all objects to plan. With it, a role in that namespace is enough to read them.
    package static func run<Result: Sendable>(
        client: APIClient, requester: Requester, expected: ExpectedAdmission? = nil,
        namespace: String = "interlock-system", within subject: String? = nil,
        _ body: @Sendable (PlanPreviewer) async throws -> Result
    ) async throws -> Result {
        var logger = Logger(label: "interlock.plan")
        logger.logLevel = .error
        let sources = try await ReadableInformers(client, kinds: ClusterCache.kinds, namespace: subject, logger: logger)
        let cluster = ClusterCache(sources: sources, staleAfter: .seconds(330), namespace: namespace)
        let clusterClient = APIClusterClient(ofUser: client)
        let trust = await TrustBasis.now(expected: expected, namespace: namespace, at: clusterClient)
        let events = EventRecorder(
            sink: NoEvents(), controller: "interlock.dev/plan", instance: "plan", logger: logger,
            metrics: NOOPMetricsHandler.instance)
        let context = ControllerContext(
            client: clusterClient, cluster: cluster, now: { .systemNow() }, events: events,
            metrics: InterlockMetrics(factory: NOOPMetricsHandler.instance), logger: logger)
        let approvals = ApprovalVerifier(
            context: context, trust: { trust }, reviewer: AccessReviewer(clock: ContinuousClock()),
            agentGroups: expected?.agentGroups ?? [])
        return try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { await cluster.run() }
            defer { group.cancelAll() }
            for cache in cluster.caches where await !cache.waitUntilSynced() { throw CancellationError() }
            let unread = try await WorkloadWatcher(context: context, sources: sources, clock: ContinuousClock())
                .readOnce(within: subject)
            let caveat = Self.caveat(onlyNamespace: sources.isLimited ? subject : nil, unread: unread)
            return try await body(PlanPreviewer(approvals: approvals, requester: requester, caveat: caveat))
        }
    }

    private static func caveat(onlyNamespace: String?, unread: [TargetKind]) -> String? {
        let shared = onlyNamespace.map {
            """
            you can read only the pools and tasks in namespace \($0), so limits shared with other namespaces may have \
            less headroom than shown
            """
        }
        let kinds = unread.filter { $0 != .node }.map(\.rawValue).sorted().joined(separator: ", ")
        let workloads =
            "you are not allowed to list all objects of \(kinds), so limits that count them may have less headroom than shown"
        let nodes =
            "you are not allowed to list nodes, so pods are priced from the PriceBooks alone, and may cost less than shown"
        let parts = [shared, kinds.isEmpty ? nil : workloads, unread.contains(.node) ? nodes : nil].compactMap(\.self)
        return parts.isEmpty ? nil : parts.joined(separator: "; ")
    }

    /// For decisions on files.
    package func snapshot() throws -> ClusterSnapshot { try ClusterSnapshot(context.cluster, at: context.now()) }

    /// Plans an AgentTask, GPUNodePool or AgentConfig.
    package func preview(_ object: JSONValue) async throws -> PlanPreview {
        switch object["kind"]?.stringValue {
        case AgentTask.kind.kind: try await preview(task: object)
        case GPUNodePool.kind.kind: try await preview(guarded: GPUNodePool.self, object)
        case AgentConfig.kind.kind: try await preview(guarded: AgentConfig.self, object)
        default:
            throw DecodingFailure(
                field: "kind", message: "must be AgentTask, GPUNodePool or AgentConfig")
        }
    }

    /// Plans a new task for a user who may not write its targets, and so cannot try the changes in a dry run.
    ///
    /// - Parameters:
    ///   - task: a valid task.
    ///   - estimate: has the targets before and after the changes.
    package func preview(newTask task: AgentTask, estimate: ChangeRequest) async throws -> PlanPreview {
        try await preview(of: task, exists: false, estimate: estimate)
    }

    private func preview(task object: JSONValue) async throws -> PlanPreview {
        // The dry run validates the task as it was written, with any misspelled field, and sets defaults.
        let written = try await dryRun(AgentTask.kind, key: try AgentTask(json: object).key, object: object)
        return try await preview(of: try AgentTask(json: written.json), exists: written.exists, estimate: nil)
    }

    private func preview(of task: AgentTask, exists: Bool, estimate: ChangeRequest?) async throws -> PlanPreview {
        var evidence = await approvals.evidence(on: task, .creator, task.status.approvals)
        evidence.provenance.assume(requester, orNamed: task.metadata.annotations[InterlockKey.requestedBy])
        let refusal = exists ? nil : tasks.refusal(ofNew: task, requestedBy: evidence.provenance)
        let planning =
            if let refusal { TaskPlanning.denied(refusal) } else {
                try await tasks.planning(of: task, requestedBy: evidence.provenance, estimate: estimate)
            }
        switch planning {
        case .waiting(let message):
            return PlanPreview(kind: AgentTask.kind, key: task.key, answer: .waiting(message))
        case .outdated(let cause):
            return PlanPreview(
                kind: AgentTask.kind, key: task.key, answer: .denied(WriteMachine.outdated(because: cause)))
        case .denied(let verdict):
            var preview = PlanPreview(kind: AgentTask.kind, key: task.key, answer: .denied(verdict.denialMessage))
            preview.verdict = verdict
            return preview
        case .request(let request, _):
            return preview(
                of: tasks.admissionRequest(of: task, task.status, for: request, evidence: evidence), isKnown: exists,
                isEstimated: estimate != nil)
        }
    }

    private func preview<Resource: GuardedResource>(
        guarded type: Resource.Type, _ object: JSONValue
    ) async throws -> PlanPreview {
        let wanted = try Resource(json: object)
        let written = try await dryRun(Resource.kind, key: wanted.key, object: object)
        let resource = try Resource(json: written.json)
        let metadata = resource.metadata
        var evidence = await approvals.evidence(on: resource, .editor, resource.status.approvals)
        evidence.provenance.assume(requester, orNamed: metadata.annotations[InterlockKey.changedBy])
        var request = try await context.withProviderFacts(
            admission.request(for: resource, askedBy: evidence.provenance), after: resource.status.plan)
        // The dry run returns a UID that the object will not have.
        if !written.exists { request.changes[0].targetUID = nil }
        let plan = AdmissionRequest.NewPlan(
            evidence: evidence, stored: (resource.status.plan, resource.status.verdict, resource.status.approvals))
        return preview(
            of: AdmissionRequest(.edit, of: resource, change: request, basis: .newPlan(plan)), isKnown: written.exists,
            isEstimated: false)
    }

    private func preview(of request: AdmissionRequest, isKnown: Bool, isEstimated: Bool) -> PlanPreview {
        let now = context.now()
        let holder = request.holder
        let result: GateResult?
        var stop: AdmissionStop?
        switch tasks.pipeline.preview(request, at: now) {
        case .success(let passed): result = passed
        case .failure(let reason): (result, stop) = (reason.result, reason)
        }
        guard let result else {
            return PlanPreview(kind: holder.kind, key: holder.key, answer: .waiting(stop?.message ?? ""))
        }
        var preview = PlanPreview(kind: holder.kind, key: holder.key, gateResult: result, isDigestFinal: isKnown)
        if case .held(let message, let end, _)? = stop {
            preview.answer = .denied(message)
            preview.temporaryDenial = TemporaryDenial(until: end)
        }
        preview.unchecked = uncheckedSteps(of: request, result.assessment, isEstimated: isEstimated)
        preview.lease = request.change.lease
        preview.changes = request.change.changes
        preview.plannedAt = now
        preview.budgets = Gate.budgets(of: result.input)
        return preview
    }

    /// The object as the API server would store it, and whether it exists already.
    private func dryRun(
        _ kind: ResourceKind, key: ObjectKey, object: JSONValue
    ) async throws -> (json: JSONValue, exists: Bool) {
        let address = ResourceReference(kind: kind, key: key)
        let exists = try await context.client.get(address) != nil
        var manifest = object
        manifest["status"] = nil
        manifest["metadata"] = Self.applied(object["metadata"])
        // Forced, because only the real write can have a conflict of field owners.
        let json = try await context.client.dryRun(address, manifest, as: "interlock-plan", isForced: true)
        return (json, exists)
    }

    /// Removes metadata that an applied object cannot contain.
    private static func applied(_ metadata: JSONValue?) -> JSONValue {
        var object = metadata?.objectValue ?? JSONObject()
        for key in ["managedFields", "resourceVersion", "uid", "generation", "creationTimestamp"] { object[key] = nil }
        return .object(object)
    }
}

extension Provenance {
    /// - Parameter named: the user that the dry run wrote into the object.
    mutating func assume(_ user: PlanPreviewer.Requester, orNamed named: String?) {
        switch user {
        case .caller(let caller): assumeRequester(ifUnknown: named ?? caller)
        case .other(let other, let groups): assumeRequester(other, groups: groups)
        }
    }
}

/// A preview records no events.
private struct NoEvents: EventSink {
    func create(_ event: JSONValue, in namespace: String) async throws {}
    func mergePatch(_ patch: JSONValue, event name: String, in namespace: String) async throws {}
}
