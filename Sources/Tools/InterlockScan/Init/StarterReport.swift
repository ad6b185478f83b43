import InterlockAPI
import InterlockClient
import InterlockPrices
import InterlockReports
import JSON
import KubeCore
import Text

/// The output of `init`.
package struct StarterReport {
    private static let width: Int = 116

    private let starter: Starter
    private let folder: StarterFolder
    private let staleFiles: [String]

    package init(_ starter: Starter, in folder: StarterFolder, staleFiles: [String]) {
        (self.starter, self.folder, self.staleFiles) = (starter, folder, staleFiles)
    }

    package func lines(_ terminal: Terminal) -> [String] {
        func section(_ title: String, _ style: Terminal.Style, _ entries: [String]) -> [String] {
            entries.isEmpty
                ? []
                : ["", terminal.styled(title, .bold, style)]
                    + entries.flatMap {
                        ScanText.wrapped(printable($0), width: Self.width, first: "  - ", indent: "    ")
                    }
        }
        let omitted = starter.omissions.map { "\($0.group.title): \($0.reason)" }
        let rest =
            section("Not governed", .red, omitted) + section("Review before you apply", .yellow, warnings)
            + section("Notes", .dim, notes)
        guard !starter.isEmpty else {
            let why = starter.hasOmissions ? "no pool can be created for any group" : "no group needs a new pool"
            return ["Wrote nothing: \(starter.scan.groups.isEmpty ? "no accelerators were found" : why)."] + rest
        }
        let commands = steps.enumerated().flatMap { number, step in
            ["  \(number + 1). \(printable(step.why))"]
                + step.commands.map { "       " + terminal.styled(printable($0), .cyan) }
        }
        let files = NumberText.count(starter.files.count, "file")
        var lines: [String] = ["Wrote \(files) to \(printable(folder.path)). The cluster is unchanged.", ""]
        lines += table.lines() + [""] + limitLines
        lines += ScanText.wrapped(printable(policy), width: Self.width, indent: "") + rest
        return lines + ["", terminal.styled("Next", .bold)] + commands
    }

    package var json: JSONValue {
        let pools = starter.pools.map { pool -> JSONValue in
            var entry: JSONObject = [
                "namespace": .string(pool.key.namespace), "name": .string(pool.key.name),
                "group": .string(pool.group.name),
                "size": pool.spec.desiredReplicas.json, "sizeIn": .string((pool.spec.sizeIn ?? .nodes).rawValue),
                "hourlyAtMost": pool.hourly.json,
            ]
            if let limits = pool.nodePoolLimits {
                entry["limitsBefore"] = JSONValue.object(limits.before)
                entry["limitsAfter"] = JSONValue.object(limits.after)
            }
            return .object(entry)
        }
        return [
            "files": starter.files.map { folder.place(of: $0.path) }.json,
            "currency": .string(starter.catalog.currency),
            "pools": .array(pools),
            "notGoverned": .array(
                starter.omissions.map { ["group": .string($0.group.name), "message": .string($0.reason)] }),
            "warnings": warnings.json, "notes": notes.json,
            "next": (starter.isEmpty ? [] : steps.flatMap(\.commands)).json,
        ]
    }

    private var table: Table {
        var table = Table("POOL", "GOVERNS", "RUNS", "SIZE", "TYPES", "\(starter.catalog.currency)/H AT MOST")
        for pool in starter.pools {
            let spec = pool.spec
            table.add(
                pool.key.description, pool.group.title,
                "\(spec.countsGPUs ? pool.group.gpus : pool.group.nodes)",
                spec.sizeText(spec.desiredReplicas), "\(spec.allInstanceTypes.count)", "\(pool.hourly.roundedUp)")
        }
        return table
    }

    /// A table and an empty line; nothing without NodePools.
    private var limitLines: [String] {
        func text(_ limits: JSONObject) -> String {
            var entries: [String] = []
            for (resource, value) in limits { entries.append("\(resource)=\(value.stringValue ?? value.text())") }
            return entries.isEmpty ? "none" : printable(entries.sorted().joined(separator: ", "))
        }
        guard starter.pools.contains(where: { $0.spec.provider.nodePool != nil }) else { return [] }
        var table = Table("NODEPOOL", "LIMITS BEFORE", "LIMITS AFTER")
        for pool in starter.pools {
            guard let limits = pool.nodePoolLimits else { continue }
            table.add(pool.group.name, text(limits.before), text(limits.after))
        }
        return table.lines() + [""]
    }

    private var policy: String {
        let (limits, currency) = (starter.limits, starter.catalog.currency)
        let approvers = starter.approvers.users + starter.approvers.groups.map { "group \($0)" }
        return """
            GuardPolicy \(starter.settings.name) (Audit mode) allows at most \(limits.maxGPUs) GPUs and \
            \(limits.maxMonthly) \(currency) per month. Changes that add more than \(limits.approvalAbove) \
            \(currency) per hour require approval by \(ScanText.list(approvers)). Once enforced, it deletes finished \
            tasks after \(Starter.retentionInDays) days.
            """
    }

    private var warnings: [String] {
        var all = starter.pools.flatMap { pool in pool.pool.warnings.map { "\(pool.group.title): \($0)" } }
        all += starter.scan.problems.filter { $0.hidesGroups || $0.kind == .separationOfDuties }.map(\.message)
        guard !starter.isEmpty else { return all }
        let books: [PriceBook] = starter.catalog.existing + starter.books
        all += books.compactMap { $0.spec.source?.ageWarning(at: starter.scan.time) }
        if !starter.cluster.unread.isEmpty {
            all.append(
                """
                you do not have permission to read \(starter.cluster.unread.joined(separator: ", ")), so the \
                files may duplicate existing objects; compare with kubectl diff
                """
            )
        }
        let running = starter.limits.runningHourly * Money.hoursPerMonth
        if running > starter.limits.maxMonthly {
            all.append(
                """
                the running nodes cost \(running.text) \(starter.catalog.currency) per month, which exceeds \
                --monthly-budget
                """
            )
        }
        all += newAgentGroups.filter { $0.hasPrefix("system:serviceaccounts:") }.map {
            """
            a service account is an agent only if the installation lists its group, here \($0); all service \
            accounts in that namespace are then agents
            """
        }
        return all + staleFiles.map { "\($0) is from an earlier run, and kubectl apply -f would still apply it" }
    }

    private var notes: [String] {
        let governed = starter.scan.groups.compactMap { group in
            group.pool.map { "\(group.title): already governed by GPUNodePool \($0)" }
        }
        let sources = starter.books.compactMap(\.spec.source).map { "prices: \($0.text(at: starter.scan.time))" }
        let hasNoUsers = starter.settings.agentUsers.isEmpty && !starter.agentNamespaces.isEmpty
        var all: [String] = starter.pools.flatMap { pool in pool.pool.notes.map { "\(pool.group.title): \($0)" } }
        all += starter.pools.compactMap { worstCaseNote(for: $0) }
        all += governed + sources
        if hasNoUsers {
            all.append("only humans can use agent \(starter.settings.agent); specify its user with --agent-user")
        }
        return all
    }

    /// Why a pool's worst case is higher than the cost at the limit that `scan` shows; nil if it is not.
    private func worstCaseNote(for pool: Starter.Pool) -> String? {
        let limits: JSONValue? = pool.group.object?[path: "spec", "limits"]
        let own: [String] = ["cpu", "memory", "nodes"].filter { (name: String) in limits?[name] != nil }
        let scanned: Amount = pool.group.hourlyAtLimit
        guard !own.isEmpty, scanned.isWhole, scanned.known.roundedUp < pool.hourly.roundedUp else { return nil }
        let size: String = pool.spec.sizeText(pool.spec.desiredReplicas)
        return """
            \(pool.group.title): its current limits allow \(scanned.known.text) \(starter.catalog.currency) per hour, \
            as scan shows; the pool counts \(pool.hourly.text), the most expensive mix of \(size), because your limit \
            on \(ScanText.list(own)) can be changed outside of Interlock
            """
    }

    /// Those that the installation lacks.
    private var newAgentGroups: [String] {
        let accounts = starter.settings.agentUsers.compactMap { AccountName(user: $0)?.group }
        return Set(starter.settings.agentGroups + accounts).subtracting(starter.cluster.agentGroups).sorted()
    }

    private var steps: [(why: String, commands: [String])] {
        let groups = starter.cluster.agentGroups + newAgentGroups
        let flags =
            groups == [AdmissionManifests.agentGroup]
            ? "" : groups.map { " --agent-group \(ShellText.word($0))" }.joined()
        let (path, policy) = (ShellText.word(folder.path), ShellText.word(folder.place(of: .policy)))
        var steps: [(why: String, commands: [String])] = []
        if starter.cluster.isInstalled == false || !newAgentGroups.isEmpty {
            let why =
                starter.cluster.isInstalled == false ? "Install Interlock" : "Add the agent groups to the installation"
            steps.append(
                (
                    "\(why) (with Helm: docs/guides/operate/installing.md).",
                    [Invocation.command("install --apply\(flags)")]
                ))
        }
        let waits = starter.namespaces.map {
            "kubectl wait --for=condition=Ready gpunodepools --all -n \(ShellText.word($0))"
        }
        return steps + [
            ("Review the files, and run the policy's tests.", [Invocation.command("policy test \(path)")]),
            ("Apply or commit the files. This does not change any node.", ["kubectl apply -k \(path)"] + waits),
            ("See what the policy would block.", [Invocation.command("plan -f \(policy)\(flags)")]),
            (
                "Set enforcement: Enforce in \(folder.place(of: .policy)), and apply again.",
                ["kubectl apply -k \(path)"]
            ),
        ]
    }
}
