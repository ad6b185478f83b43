import Gate
import InterlockAPI
import InterlockPrices
import Text

/// What the figures of a scan lack, and what helps.
extension ClusterScan {
    func gaps(in nodes: AcceleratorNodes) -> [ScanProblem] {
        var problems = groups.flatMap { [unknownMachines(in: $0), unknownPrices(in: $0)].compactMap(\.self) }
        if let problem = prices.table.problem { problems.append(ScanProblem(kind: .unknownPrice, message: problem)) }
        for warning in prices.books.compactMap({ $0.spec.source?.ageWarning(at: time) }) {
            problems.append(ScanProblem(kind: .oldPrices, message: warning))
        }
        if !nodes.doubtfulTypes.isEmpty {
            let message = """
                nodes of \(ScanText.list(nodes.doubtfulTypes.sorted())) are omitted because the instance family is \
                unknown; if they have accelerators, add them to spec.instanceTypes of a PriceBook
                """
            problems.append(ScanProblem(kind: .unknownMachine, message: message))
        }
        if !nodes.unknownResources.isEmpty {
            let message = """
                nodes offer \(ScanText.list(nodes.unknownResources.sorted())), which is not counted; list accelerators in \
                spec.devices of a PriceBook
                """
            problems.append(ScanProblem(kind: .uncountedDevices, message: message))
        }
        return problems
    }

    private func unknownMachines(in group: ScannedGroup) -> ScanProblem? {
        let unknown = (group.machines + group.allowed).filter { $0.gpusPerNode == nil }
        guard !unknown.isEmpty else { return nil }
        let message = """
            \(group.title): the number of accelerators is unknown for \(Self.titles(of: unknown)); add the types to \
            spec.instanceTypes of a PriceBook
            """
        return ScanProblem(kind: .unknownMachine, message: message)
    }

    /// Machines that could be started matter only for the limit, and only where they could cost more than those with a
    /// price.
    private func unknownPrices(in group: ScannedGroup) -> ScanProblem? {
        var unpriced = group.machines.filter { $0.price == nil }
        let runs = !unpriced.isEmpty
        if !runs, case .limited(let most) = group.limit, !most.hourly.isWhole {
            unpriced = Dictionary(grouping: group.allowed, by: \.title).values
                .filter { !ScannedGroup.dearest(of: $0).isSure }.joined().filter { $0.price == nil }
        }
        guard let first = unpriced.first, prices.table.problem == nil else { return nil }
        let isListed = prices.origin == .builtIn
        let types = Set(unpriced.map(\.capacityType.rawValue)).sorted().joined(separator: " or ")
        let missing = isListed ? "no list price" : "no \(types) price in the PriceBooks"
        let advice =
            if first.region == nil, group.cloud != nil {
                "specify the region with --region"
            } else if !isListed {
                "add one"
            } else {
                runs || group.isForeign
                    ? "provide your own prices with --book" : "the cloud provider may not offer them there"
            }
        let place = first.region.map { " in \($0)" } ?? ""
        return ScanProblem(
            kind: .unknownPrice,
            message:
                "\(group.title) \(runs ? "runs" : "allows") \(Self.titles(of: unpriced)), with \(missing)\(place); \(advice)"
        )
    }

    private static func titles(of machines: [ScannedMachines]) -> String {
        ScanText.list(Set(machines.map(\.title)).sorted())
    }
}
