import Controllers
import Differences
import Gate
import InterlockAPI
import InterlockCheck
import InterlockClient
import InterlockPlan
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Planning
import Previews

/// Works out what a task would do to its targets, for an agent that may not try that in a dry run.
struct ChangeCheck {
    private let session: ClusterSession
    private var live: LiveSide
    private var settings: CheckSettings
    /// The targets that the agent may not read.
    private var unread: [ChangeTarget] = []

    init(_ session: ClusterSession, as known: Caller? = nil) async throws {
        let caller = if let known { known } else { try await session.caller() }
        self.init(session, as: caller, live: try await LiveSide.read(session))
    }

    init(_ session: ClusterSession, as caller: Caller, live: LiveSide) {
        self.session = session
        self.live = live
        settings = CheckSettings(
            namespace: session.namespace, requester: caller.user, groups: caller.groups, now: .systemNow(),
            allowsNoPrices: false)
    }

    /// What a verdict may miss, because the agent may not read all namespaces, or a target.
    var caveat: String? {
        let targets = unread.map {
            """
            you may not read \($0.kind.name) \($0.name), so it counts as new here, and the request may get a \
            different verdict
            """
        }
        let parts = targets + [live.caveat].compactMap(\.self)
        return parts.isEmpty ? nil : parts.joined(separator: "; ")
    }

    /// A target that could not be read looks new, and its difference says so.
    func differences(of preview: PlanPreview) -> [ChangeDifference] {
        zip(preview.plan?.changes ?? [], preview.differences).map { planned, difference in
            guard unread.contains(where: { $0.kind == planned.kind && $0.name == planned.target }) else {
                return difference
            }
            var difference = difference
            difference.gap = "the previous values, which you may not read"
            return difference
        }
    }

    /// The same check, which also knows the present state of what a task changes.
    func reading(targetsOf task: RequestedTask) async throws -> ChangeCheck {
        var check = self
        let changes = try task.spec.changes
        for target in changes.filter({ $0.operation != .run }).map(\.target) {
            do {
                check.live.targets[target] = try await session.object(target)
            } catch let error as APIError where error.isForbidden {
                check.unread.append(target)
            }
        }
        let reader = WorkloadReader(
            client: APIClusterClient(session.client), in: session.namespace,
            PolicySet(live.snapshot.policies).workloadKinds)
        check.live.others[session.namespace] = try await reader.objects(for: changes)
        return check
    }

    private func report(on task: RequestedTask) -> CheckReport {
        var json = task.json
        json["metadata"]?["name"] = "change"
        let input = CheckInput(subjects: [SourceText(name: "change", bytes: json.bytes())])
        return input.report(
            input.manifests(defaultNamespace: settings.namespace), live: live, settings: settings)
    }

    func result(of task: RequestedTask) -> CheckedChange? {
        report(on: task).changes.first.flatMap { $0.answer == .invalid ? nil : $0 }
    }

    /// What is wrong with the fields of the task.
    func problems(of task: RequestedTask) -> String? {
        let messages = report(on: task).findings.filter { $0.level == .invalid }.map(\.message)
        return messages.isEmpty ? nil : messages.joined(separator: "; ")
    }

    /// The largest number of nodes that would pass with an approval, and without one.
    ///
    /// Rules rarely allow more nodes than they deny. Where one does, the result still passes, but is not the largest.
    func alternatives(to task: RequestedTask) -> JSONValue? {
        let found = sizes(insteadOf: task)
        return found.isEmpty ? nil : .array(found.map(Alternative.shape.json))
    }

    func sizes(insteadOf task: RequestedTask) -> [Alternative] {
        guard let pool = task.pool else { return [] }
        let key = ObjectKey(namespace: settings.namespace, name: pool.name)
        let current = live.snapshot.pools[key]?.status.admitted?.desiredReplicas ?? 0
        guard current + 1 < pool.replicas else { return [] }
        func answer(_ nodes: Int) -> CheckedChange.Answer {
            task.scaled(to: nodes).flatMap(result)?.answer ?? .invalid
        }
        func largest(where isWanted: (CheckedChange.Answer) -> Bool) -> Int? {
            var (low, high) = (current, pool.replicas)
            while low + 1 < high {
                let middle = low + (high - low) / 2
                if isWanted(answer(middle)) { low = middle } else { high = middle }
            }
            return low > current ? low : nil
        }
        let free = largest { $0 == .allowed }
        let approved = largest { $0 == .allowed || $0 == .approvalNeeded }
        var found: [Alternative] = []
        if let approved, approved != free { found.append(Alternative(replicas: approved, needsApproval: true)) }
        if let free { found.append(Alternative(replicas: free, needsApproval: false)) }
        return found
    }
}
