import InterlockClient
import KubeCore
import Text

/// The text of `pending`: the table, its sum, and what else keeps changes waiting.
package struct PendingReport {
    package let isWide: Bool
    package let isOnlyForCaller: Bool

    package init(isWide: Bool, isOnlyForCaller: Bool) {
        self.isWide = isWide
        self.isOnlyForCaller = isOnlyForCaller
    }

    /// - Parameter scope: where the list is from, if the user asked for all namespaces and may read only some.
    package func lines(
        _ items: [PendingItem], _ list: PendingList, namespace: String,
        scope: String? = nil, now: Timestamp, on terminal: Terminal
    ) -> [String] {
        let place = scope ?? (namespace.isEmpty ? "in the cluster" : "in namespace \(printable(namespace))")
        var lines: [String] = []
        if items.isEmpty {
            let elsewhere = namespace.isEmpty ? "" : "; \(Invocation.command("pending -A")) lists all namespaces"
            let nothing = list.unreadable.isEmpty ? "Nothing" : "Nothing that you can read"
            lines += terminal.paragraph(
                "\(nothing) is pending \(isOnlyForCaller ? "your " : "")approval \(place)\(elsewhere).")
        } else {
            let table = PendingTable(
                isWide: isWide, showsNamespaces: namespace.isEmpty,
                showsCaller: isWide || (isOnlyForCaller && items.contains { $0.isUncertain }), now: now)
            lines += table.lines(items, on: terminal) + [""] + terminal.paragraph(PendingTable.summary(items) + ".")
        }
        if !isOnlyForCaller { lines += others(list.others, showsNamespaces: namespace.isEmpty, terminal) }
        if list.otherWaitingTasks > 0 {
            let tasks = NumberText.count(list.otherWaitingTasks, "task is", plural: "tasks are")
            let place = namespace.isEmpty ? "-A" : "-n \(printable(namespace))"
            lines += terminal.paragraph(
                "\(tasks) waiting for something other than approval; kubectl get agenttasks \(place) -o wide shows the reason."
            )
        }
        if !list.context.halted.isEmpty {
            let names = printable(list.context.halted.joined(separator: ", "))
            lines += terminal.paragraph(
                "Halted by \(names): Interlock admits no change that it matches; see \(Invocation.command("halt --status"))."
            )
        }
        return lines
    }

    private func others(_ objects: [ObjectBrief], showsNamespaces: Bool, _ terminal: Terminal) -> [String] {
        guard !objects.isEmpty else { return [] }
        return ["", "These also need attention; \(Invocation.command("why")) shows the next step:"]
            + objects.flatMap { object in
                [printable(showsNamespaces ? object.address : object.shortName)]
                    + terminal.paragraph(object.attentionText, indent: 2, style: .dim)
            }
    }
}

extension PendingItem {
    /// Whether the caller's plain approval is not known to count.
    var isUncertain: Bool {
        switch eligibility {
        case .signatureNeeded, .unknown: true
        case .counts, .no, nil: false
        }
    }
}
