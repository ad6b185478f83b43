import InterlockAPI
import InterlockClient
import JSON
import KubeClient
import KubeCore

extension ConsoleFrame {
    /// A longer menu is of no use; a field takes any other name.
    private static let mostOffered: Int = 100

    static func read(
        _ visit: ConsoleVisit, cluster: String?, chosen: String?, readable: ReadableNamespaces
    ) async throws -> ConsoleFrame {
        let server = visit.session.client.configuration.server
        let offered = readable == .all ? try await namespaces(visit) : readable.names
        return ConsoleFrame(
            cluster: cluster ?? String(server.split(separator: "/").dropFirst().first ?? ""), caller: visit.caller,
            namespaces: NamespaceMenu(chosen: chosen, readable: readable, offered: offered),
            halted: PendingContext(policies: visit.policies).halted,
            warnings: try await visit.session.healthWarnings()
                + (visit.policies == nil
                    ? [
                        "You do not have permission to read policies, so this page cannot show whether changes are halted. The role interlock-reader grants that permission."
                    ]
                    : []),
            search: visit.address.path == ConsoleSection.search.path ? visit.address["q"] : nil)
    }

    /// Empty if the visitor may not list them; the menu then has only its field.
    private static func namespaces(_ visit: ConsoleVisit) async throws -> [String] {
        let options = ListOptions(limit: mostOffered, content: .metadata, dropsManagedFields: true)
        let list = try await visit.ifAllowed { try await visit.session.client.list(.namespace, options: options) }
        guard case .success(let page) = list else { return [] }
        return page.objects.compactMap { $0[path: "metadata", "name"]?.stringValue }.filter { !$0.hasPrefix("kube-") }
    }
}
