import Evidence
import InterlockAPI
import InterlockClient
import JSON
import KubeClient
import KubeCore

/// One request for a page. It reads the cluster with the visitor's rights.
struct ConsoleVisit: Sendable {
    let session: ClusterSession
    let caller: Caller
    let address: PageAddress
    /// Those that the visitor chose, or else all that they may read.
    let namespaces: ReadableNamespaces
    /// Nil if the visitor may not read them.
    let policies: [String: GuardPolicySpec]?
    let journal: JournalFolder?
    let now: Timestamp

    /// `in all namespaces`, `in search-prod`. A list says what it covers, so that nobody takes a part for the whole.
    var scope: String {
        guard case .only(let names) = namespaces else { return "in all namespaces" }
        return "in " + names.joined(separator: ", ")
    }

    /// Whether the pages show this namespace.
    func shows(namespace: String) -> Bool { namespaces == .all || namespaces.names.contains(namespace) }

    /// The objects of a kind in the namespaces that are shown. A refusal is an error, and never an empty list.
    func all<Resource: CustomResource>(_ type: Resource.Type) async throws -> [Resource] {
        try await list(Resource.kind) { page in try page.map { json in try Resource(json: json) } }
    }

    /// The same for tasks, pools or agents.
    func objects(_ kind: ResourceKind) async throws -> [GuardedObject] {
        try await list(kind) { GuardedObject.decodable(among: $0, kind: kind) }
    }

    /// Each page is decoded before the next is read: the documents of 10,000 tasks are more than the console's pod may hold.
    func list<Item>(_ kind: ResourceKind, decode: ([JSONValue]) throws -> [Item]) async throws -> [Item] {
        guard !kind.isNamespaced || !namespaces.names.isEmpty else {
            throw ClientError(
                .forbidden,
                """
                You may not list the whole cluster, and no namespace was found that you may list. Name one in the menu of \
                namespaces.
                """)
        }
        var items: [Item] = []
        for namespace in kind.isNamespaced ? namespaces.names : [""] {
            var options = ListOptions(limit: 500, dropsManagedFields: true)
            repeat {
                let page = try await session.client.list(kind, namespace: namespace, options: options)
                items += try decode(page.objects)
                options.continueToken = page.continueToken
            } while options.continueToken?.isEmpty == false
        }
        return items
    }

    /// For a part of a page that the visitor's roles may not cover. The page shows the refusal in its place.
    func ifAllowed<Value>(_ read: () async throws -> Value) async throws -> Result<Value, ClientError> {
        do {
            return .success(try await read())
        } catch {
            let failure = ClientError(error)
            guard failure.kind == .forbidden else { throw error }
            return .failure(failure)
        }
    }
}
