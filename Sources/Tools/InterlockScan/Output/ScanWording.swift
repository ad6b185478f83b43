import Gate
import InterlockAPI
import InterlockClient
import InterlockPrices
import KubeCore

/// The sentences that the terminal and the page share. Each ends with a full stop.
extension ClusterScan {
    var currency: String { prices.origin == .builtIn ? "USD" : prices.table.currency ?? "" }

    /// Those that are no system components; nil if the roles could not be read.
    var ownAccounts: [AccountAccess]? { accounts?.filter { !$0.isSystem } }

    var unlimitedGroups: [ScannedGroup] {
        groups.filter { if case .unlimited = $0.limit { true } else { false } }
    }

    /// Whether every accelerator is in `gpus`.
    var areAllCounted: Bool { allNodes != nil && groups.allSatisfy(\.areAllCounted) }

    /// `12.00 USD per hour (8,760 per month)`; nil if nothing of it is known.
    private func cost(_ amount: Amount) -> String? {
        guard amount.isWhole || amount.known > .zero else { return nil }
        return "\(amount.isWhole ? "" : "at least ")\(amount.known.text) \(currency) per hour "
            + "(\(ScanText.month(amount.known)) per month)"
    }

    var costSentence: String {
        guard let allNodes else { return "The nodes could not be read, so the GPU cost is unknown." }
        guard nodes > 0 else { return "No node has an accelerator (\(ScanText.count(allNodes, "node")) read)." }
        let subject =
            "\(areAllCounted ? "" : "At least ")\(ScanText.count(gpus, "GPU")) on \(ScanText.count(nodes, "node"))"
        let isOne = gpus == 1
        return cost(hourly).map { "\(subject) \(isOne ? "costs" : "cost") \($0)." }
            ?? "\(subject) \(isOne ? "has" : "have") no known price."
    }

    var limitSentence: String? {
        guard !groups.isEmpty else { return nil }
        let open = unlimitedGroups
        guard open.isEmpty else {
            let subject = open.count == 1 ? "\(open[0].title) has" : "\(ScanText.count(open.count, "group")) have"
            return "\(subject) no limit, so the cost can grow without bound."
        }
        let isKnown = groups.contains { if case .limited = $0.limit { true } else { false } }
        return (isKnown ? cost(hourlyAtLimits) : nil).map { "The limits allow \($0)." }
            ?? "The cost at the limits is unknown."
    }

    var unrequestedSentence: String? {
        guard nodes > 0 else { return nil }
        guard let unrequested else { return "GPU allocation is unknown." }
        guard unrequested.gpus > 0 else { return unrequested.isCounted ? "All GPUs are allocated." : nil }
        let count = "\(ScanText.gpus(unrequested)) \(unrequested.gpus == 1 ? "GPU is" : "GPUs are")"
        return "\(unrequested.isCounted ? "" : "At least ")\(count) unallocated"
            + (cost(unrequested.hourly).map { ": \($0)." } ?? ".")
    }

    var accessSentence: String {
        guard let own = ownAccounts else { return "It is unknown who can change GPU capacity." }
        let strong = own.count { $0.power < .workloads }
        let groups = own.contains { if case .group = $0.subject { true } else { false } }
        func subject(_ count: Int) -> String {
            ScanText.count(count, "service account")
                + (groups ? " or service account \(count == 1 ? "group" : "groups")" : "")
        }
        guard strong > 0 else {
            return own.isEmpty
                ? "Apart from system components, no service account can change GPU capacity."
                : "\(subject(own.count)) can start pods."
        }
        let rest = own.count > strong ? ", and \((own.count - strong).groupedText) more can start pods" : ""
        return "\(subject(strong)) can change GPU capacity\(rest)."
    }

    var priceSentences: [String] {
        let sources = prices.books.map { book -> String in
            let source = book.spec.source?.text(at: time)
            guard prices.origin != .builtIn else { return source ?? book.metadata.name }
            let created = book.metadata.creationTimestamp.map { ", created \($0.description.prefix(10))" } ?? ""
            return "PriceBook \(book.metadata.name) (\(source ?? "no source or date named\(created)"))"
        }
        let list = sources.joined(separator: "; ")
        switch prices.origin {
        case .cluster: return ["Prices: the cluster's \(list)."]
        case .files: return ["Prices: from --book, \(list)."]
        case .builtIn:
            guard !sources.isEmpty else {
                return groups.isEmpty ? [] : ["Prices: the built-in list has none of these instance types."]
            }
            let cheaper = groups.flatMap(\.machines).filter { $0.capacityType != .onDemand && $0.price != nil }
                .reduce(0) { $0 + $1.nodes }
            let note = "The on-demand price is also used for \(ScanText.count(cheaper, "spot or reserved node")); "
            return ["Prices (built-in, on-demand): \(list)."]
                + (cheaper > 0 ? [note + "the bill is usually lower."] : [])
        }
    }

    var nextSentence: String? {
        if problems.contains(where: { $0.kind == .missingRight && $0.hidesGroups }), groups.isEmpty { return nil }
        guard !groups.isEmpty else {
            return "Next: `\(Invocation.command("demo"))` shows what Interlock does with GPUs."
        }
        guard groups.contains(where: { $0.pool == nil }) else {
            return "Next: pools govern all these groups; `\(Invocation.command("cost"))` shows their monthly spend."
        }
        guard groups.contains(where: { $0.pool == nil && $0.maker != .computeClass && $0.maker != .none }) else {
            return
                "Next: where no pool can govern the nodes, limit the GPUs of workloads (docs/guides/nodes/workloads.md)."
        }
        return "Next: `\(Invocation.command("init"))` generates manifests for Git. Applying them changes no node."
    }

    /// Nil if the caller has all rights.
    var rightsSentence: String? {
        problems.contains { $0.kind == .missingRight }
            ? "`\(Invocation.command("scan --print-role"))` prints a ClusterRole with the missing permissions." : nil
    }
}

extension ScannedGroup {
    var areAllCounted: Bool { machines.allSatisfy { $0.gpusPerNode != nil } }

    /// Short, for a column.
    var makerCell: String {
        switch maker {
        case .none: "-"
        case .nodeGroup: String(maker.title.prefix { $0 != " " }) + " group"
        case .nodePool, .machineDeployment, .machinePool, .computeClass: maker.title
        }
    }

    /// The most numerous type and the number of others; without nodes, what it can start.
    var machinesCell: String {
        var seen: Set<String> = []
        let types = (machines.isEmpty ? allowed : machines).map { $0.instanceType ?? $0.gpuClass ?? ScanText.unknown }
            .filter { seen.insert($0).inserted }
        guard types.count > 1 else { return types.first ?? ScanText.unknown }
        return machines.isEmpty ? "\(types.count) types" : "\(types[0]) +\(types.count - 1)"
    }

    var gpusCell: String { areAllCounted ? gpus.groupedText : gpus > 0 ? "≥ \(gpus)" : ScanText.unknown }

    var unrequestedCell: String { ScanText.cell(unrequested ?? .unknown) }

    /// In GPUs, and in money.
    var limitCells: (gpus: String, hourly: String) {
        switch limit {
        case .limited(let most):
            (most.gpus.map { $0.groupedText } ?? ScanText.unknown, ScanText.cell(hourlyAtLimit))
        case .unlimited: ("none", "no limit")
        case .unknown: (ScanText.unknown, ScanText.unknown)
        }
    }

    /// Why it has no limit, or none that is known.
    var limitReason: String? {
        switch limit {
        case .limited: nil
        case .unlimited(let reason): reason
        case .unknown(let reason): "the limit is unknown: \(reason)"
        }
    }
}

extension AccountAccess.Grant {
    /// What the holder can do: `change nodepools gpu`.
    var ability: String {
        let place = namespace.map { " in \($0)" } ?? ""
        let named = names.isEmpty ? "" : " \(ScanText.list(names, most: 2))"
        let kinds = ScanText.list(resources.map { String($0.prefix { $0 != "." }) }, most: 2)
        if let actsAs { return "act as \(actsAs.title)" }
        return switch power {
        case .everything: "do everything"
        case .escalate: "gain permissions through \(kinds)\(named)\(place)"
        case .policies, .capacity, .nodes: "change \(kinds)\(named)\(place)"
        case .workloads: "start pods\(names.isEmpty ? "" : " of")\(named)\(place)"
        }
    }
}
