import Gate
import InterlockAPI
import KubeCore

extension ClusterScan {
    /// - Parameters:
    ///   - books: instead of the cluster's.
    ///   - region: of groups and nodes that name none.
    init(_ survey: Survey, books: [PriceBook]?, region: String?, at time: Timestamp) {
        let market = MachineMarket(books: books ?? survey.books, at: time)
        var names = DeviceNames(table: market.table)
        let records = survey.machines
        let nodes = AcceleratorNodes(records, region: region, market: market, names: &names)
        let finder = GroupFinder(
            survey, nodes: nodes, place: ClusterPlace(nodes: records, region: region), market: market)
        var use = survey.pods.map { DeviceUse(pods: $0, claimed: survey.claimed, names: names) }
        let groups = finder.groups.map { found in
            var group = found.group
            if !group.isElsewhere, let shares = use?.divide(found.nodes) {
                (group.namespaces, group.unrequested) = (shares.namespaces, shares.unrequested)
            }
            return group
        }

        let prices =
            market.books.isEmpty
            ? ScanPrices(
                origin: .builtIn, books: MachineMarket.listBooks(for: groups.flatMap { $0.machines + $0.allowed }),
                at: time)
            : ScanPrices(origin: books == nil ? .cluster : .files, books: market.books, at: time)
        self.init(server: survey.server, time: time, prices: prices)
        self.groups = groups.sorted {
            ($1.hourly.known, $1.gpus, $1.hourlyAtLimit.known, $0.title)
                < ($0.hourly.known, $0.gpus, $0.hourlyAtLimit.known, $1.title)
        }
        caller = survey.caller
        platform =
            survey.version.flatMap(SeparationWarning.Platform.init(gitVersion:))
            ?? records.lazy.compactMap(\.service).first
        allNodes = survey.nodes?.count
        namespaces = use.map { use in
            NamespaceUse.merged(
                groups.flatMap { $0.namespaces ?? [] } + use.waiting.map { NamespaceUse(name: $0, waitingPods: $1) })
        }
        accounts = survey.roles?.accounts(without: survey.absent)
        policies = survey.policies
        problems = survey.problems + (survey.roles?.problems ?? []) + finder.problems.sorted { $0.message < $1.message }
        problems += gaps(in: nodes) + separationWarnings(approvers: survey.roles?.approvers ?? [])
    }
}
