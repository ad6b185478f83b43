import ArgumentParser

/// The parts of the benchmark that can run alone.
enum Section: String, CaseIterable, ExpressibleByArgument {
    case json
    case cel
    case gate
    case sync
    case tasks
    case scale
    case journal
    case scan
    case requests
    case burst
    case shards
    case flood
    case pending
    case size

    func title(_ sizes: Sizes) -> String {
        switch self {
        case .json: "a list of \(sizes.items) AgentTasks is parsed, written and decoded"
        case .cel: "rules are compiled, and evaluated over documents"
        case .gate: "changes are checked against \(GateSection.policies) policies"
        case .sync: "\(sizes.objects) AgentTasks are created, and cached by an informer"
        case .tasks: "\(sizes.tasks) tasks run from creation to Succeeded"
        case .journal: "\(sizes.acts) acts are written to a journal, verified and searched"
        case .scan: "interlock scan reads \(sizes.nodes) nodes and \(sizes.nodes * SampleCluster.podsPerNode) pods"
        case .requests: "the requests of a task that adds a node are counted, on Kubernetes"
        case .burst: "\(sizes.tasks) tasks at once run to Succeeded, on Kubernetes"
        case .shards: "\(sizes.tasks) tasks at once run with one leader and with several, on Kubernetes"
        case .flood: "one agent creates \(sizes.flood) tasks while others ask, on Kubernetes"
        case .pending: "interlock pending lists \(sizes.flood) tasks, on Kubernetes"
        case .size:
            "\(sizes.nodes) nodes, \(sizes.nodes * SampleFleet.podsPerNode) pods, \(sizes.pools) pools and \(sizes.policies) policies, on Kubernetes"
        case .scale:
            "\(sizes.tasks) tasks run beside \(sizes.scales.map(String.init).joined(separator: ", ")) ended ones"
        }
    }

    func measure(_ sizes: Sizes) async throws -> [Figure] {
        switch self {
        case .json: try JSONSection.measure(sizes)
        case .cel: try await CELSection.measure(sizes)
        case .gate: GateSection.measure(sizes)
        case .sync: try await SyncSection.measure(sizes)
        case .tasks: try await TaskSection.measure(sizes)
        case .scale: try await ScaleSection.measure(sizes)
        case .journal: try JournalSection.measure(sizes)
        case .scan: try await ScanSection.measure(sizes)
        case .requests: try await RequestsSection.measure(sizes)
        case .burst: try await BurstSection.measure(sizes)
        case .shards: try await BurstSection.measureShards(sizes)
        case .flood: try await FloodSection.measure(sizes)
        case .pending: try await FloodSection.measurePending(sizes)
        case .size: try await SizeSection.measure(sizes)
        }
    }
}
