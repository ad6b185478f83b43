import InterlockAPI
import KubeCore

extension PoolUsage {
    /// The usage of a pool between two instants if nothing changes: the base of every forecast.
    ///
    /// Nodes that run count, each at its own price; where the provider does not report them, admitted nodes. Each node of a lease counts until the
    /// lease ends, unless its drain is blocked. Nil if a price is missing.
    ///
    /// - Parameter prices: those of the first instant.
    public init?(
        forecasting status: GPUNodePoolStatus, of key: ObjectKey, from start: Timestamp, until end: Timestamp,
        at prices: PriceTable
    ) {
        self.init(key: key, nodes: [])
        guard start < end, let admitted = status.admitted else { return }
        if admitted.isMixed {
            guard addMix(of: status, admitted, from: start, until: end, at: prices) else { return nil }
            return
        }
        let groups =
            status.nodes == nil ? [MachineGroup(nodes: admitted.desiredReplicas, like: admitted)] : status.machineGroups
        var shares = status.forecastShares[...]
        for group in groups {
            var one = group.spec(in: admitted)
            one.replicas = 1
            var left = group.nodes
            while left > 0, var share = shares.popFirst() {
                if share.nodes > left {
                    var rest = share
                    rest.nodes -= left
                    shares.insert(rest, at: shares.startIndex)
                    share.nodes = left
                }
                left -= share.nodes
                let isPriced = add(from: start, until: end, at: prices) { table in
                    table.hourly(of: one).map { [(share, $0)] }
                }
                guard isPriced else { return nil }
            }
        }
    }

    /// False where a price is missing.
    private mutating func addMix(
        of status: GPUNodePoolStatus, _ admitted: GPUNodePoolSpec, from start: Timestamp, until end: Timestamp,
        at prices: PriceTable
    ) -> Bool {
        let owners = status.forecastShares
        return add(from: start, until: end, at: prices) { table in
            table.hourly(ofNodesIn: status).map { hourly in
                CostSplit(among: owners, of: admitted, at: table).amountsByOwner(of: hourly).map { part in
                    var share = part.owner
                    share.nodes = 1
                    return (share, part.amount)
                }
            }
        }
    }

    /// False where a price is missing.
    ///
    /// - Parameter priced: the owners of nodes, each with what one of its nodes costs at these prices.
    private mutating func add(
        from start: Timestamp, until end: Timestamp, at prices: PriceTable,
        priced: (PriceTable) -> Result<[(PoolOwners.Share, Money)], PriceProblem>
    ) -> Bool {
        let timeline = prices.timeline
        for (index, table) in timeline.enumerated() {
            let from = index == 0 ? start : max(start, table.instant)
            let until = index + 1 < timeline.count ? min(end, timeline[index + 1].instant) : end
            guard from < until else { continue }
            guard case .success(let shares) = priced(table) else { return false }
            nodes += shares.map { [name = key.name] share, hourly in
                NodeCostInterval(
                    name: name, count: share.nodes, hourly: hourly, from: from,
                    until: share.until.map { min($0, until) } ?? until, agent: share.agent, task: share.task)
            }
        }
        return true
    }
}

extension GPUNodePoolStatus {
    /// The nodes that a forecast counts, in the unit of the pool's size.
    var forecastSize: Int {
        guard let admitted else { return 0 }
        guard let nodes else { return max(0, admitted.desiredReplicas) }
        guard admitted.isMixed else { return max(0, nodes) }
        return machineGroups.reduce(0) { min($0 + admitted.size(of: $1), Int(Int32.max)) }
    }

    /// The part of `forecastSize` whose drain is blocked. Nothing says when these nodes will be removed.
    var blockedSize: Int {
        guard let nodes, nodes > 0 else { return 0 }
        let blocked = min(nodes, leaving.count(where: { $0.heldBy != nil }))
        return Int(clamping: Int128(forecastSize) * Int128(blocked) / Int128(nodes))
    }

    /// The owners of `forecastSize`. The newest nodes are assumed to be the blocked ones, which outlast their lease.
    fileprivate var forecastShares: [PoolOwners.Share] {
        var removable = forecastSize - blockedSize
        var shares: [PoolOwners.Share] = []
        for share in PoolOwners(self).shares(of: forecastSize) {
            if share.until != nil, share.nodes > removable {
                var ending = share
                ending.nodes = removable
                if removable > 0 { shares.append(ending) }
                var blocked = share
                blocked.nodes -= removable
                blocked.until = nil
                shares.append(blocked)
            } else {
                shares.append(share)
            }
            removable = max(0, removable - share.nodes)
        }
        return shares
    }
}
