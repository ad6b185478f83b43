import ArgumentParser
import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeCore
import KubeRuntime

struct PendingCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pending",
        abstract: "List changes that are pending approval.",
        discussion: """
            Lists tasks and direct edits of pools and agents, highest risk first, followed by paused rollouts, \
            stalled tasks and unreviewed break-glass approvals.

              interlock pending -A                     # the whole cluster
              interlock pending -n shop --mine         # changes that you can approve
              interlock pending -A -w --sort cost      # watch, highest cost first
              interlock pending -A -o wide             # include plan digests and effects

            COST/H is the additional cost per hour. EXPIRES is the time until the task's deadline or until its first \
            approval expires. --mine checks your RBAC permissions and the policies, and includes an object if it \
            cannot determine whether your approval would count.

            Exit codes: 0, or 2 if you pass --exit-code and a change is pending approval.
            """)

    @Flag(name: [.customShort("A"), .customLong("all-namespaces")], help: "List all namespaces.")
    var allNamespaces = false

    @Flag(help: "List only changes that you can approve.")
    var mine = false

    @Flag(name: [.customShort("w"), .long], help: "Watch for changes.")
    var watch = false

    @Option(help: "Sort order. Default: danger, or age for JSON and YAML.")
    var sort: PendingOrder?

    @Option(name: [.customShort("o"), .long], help: "Output format.")
    var output = ListFormat.text

    @Flag(help: "Exit with 2 if a change is pending approval.")
    var exitCode = false

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        try await connection.withSession { session in
            let session = allNamespaces ? session.inNamespace("") : session
            if watch { return try await follow(session, terminal) }
            let count = try await show(session, terminal)
            if exitCode, count > 0 { throw CommandExit(code: .approvalNeeded, message: nil) }
        }
    }

    /// Prints the list. Returns how many objects wait.
    func show(_ session: ClusterSession, _ terminal: Terminal, now: Timestamp = .systemNow()) async throws -> Int {
        let scope = try await Self.scope(of: session)
        let list = try await session.pending(in: scope.namespaces, context(session), as: output.listForm)
        try reportUnreadable(list)
        let items = items(list)
        switch output {
        case .json, .yaml: document(items, list, scope).write(asYAML: output == .yaml, to: terminal)
        case .text, .wide:
            terminal.lines(
                report.lines(items, list, namespace: session.namespace, scope: scope.limit, now: now, on: terminal))
        }
        return items.count
    }

    func context(_ session: ClusterSession) async throws -> PendingContext {
        var context = PendingContext(policies: try await session.policies())
        if mine || output != .text { context.caller = try await session.caller() }
        return context
    }

    /// `items` has only approvals, because programs expect a digest in each.
    private func document(_ items: [PendingItem], _ list: PendingList, _ scope: PendingScope) -> ListDocument {
        var document = ListDocument(kind: "PendingList")
        document.add("items", entries: items.map(\.document))
        if !mine { document.add("others", entries: list.others.map(\.document)) }
        if scope.limit != nil { document.add("namespaces", scope.namespaces.json) }
        if !list.unreadable.isEmpty { document.add("unreadable", list.unreadable.keys.map(\.kind).sorted().json) }
        return document
    }

    func items(_ list: PendingList) -> [PendingItem] {
        (sort ?? (output.isDocument ? .age : .danger)).sorted(list.waiting.filter { !mine || $0.isForCaller })
    }

    /// Tells the user if it is less than they asked for.
    static func scope(of session: ClusterSession) async throws -> PendingScope {
        let scope = try await PendingScope(of: session)
        if let place = scope.limit {
            Terminal.writeError("interlock: note: you can list pending approvals only \(place)")
        }
        return scope
    }

    var report: PendingReport { PendingReport(isWide: output == .wide, isOnlyForCaller: mine) }

    /// Throws if the caller may read nothing, and warns if they may not read everything.
    func reportUnreadable(_ list: PendingList) throws {
        let reasons = list.unreadable.sorted { $0.key.kind < $1.key.kind }.map(\.value)
        if list.unreadable.count == PendingList.kinds.count, !list.hasReadAny { throw CommandExit.error(reasons[0]) }
        for reason in reasons { Terminal.writeError("interlock: warning: \(reason)") }
    }
}

enum ListFormat: String, ExpressibleByArgument, CaseIterable {
    case text
    case wide
    case json
    case yaml

    var isDocument: Bool { self == .json || self == .yaml }

    var listForm: ListForm { isDocument ? .document : .text }
}

extension PendingOrder: ExpressibleByArgument {}
