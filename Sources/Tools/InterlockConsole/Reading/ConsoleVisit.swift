import Evidence
import InterlockAPI
import InterlockClient
import JSON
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
        try await all(type) { $0 }
    }

    /// The same, but only what `keep` makes of each object stays in memory.
    func all<Resource: CustomResource, Item>(_ type: Resource.Type, keeping keep: (Resource) -> Item?) async throws
        -> [Item]
    {
        try await reduce(Resource.kind, into: []) { items, listed in
            if let item = keep(try Resource(json: listed.document.value)) { items.append(item) }
        }
    }

    /// The same for tasks, pools or agents that are not decoded yet.
    func list<Item>(_ kind: ResourceKind, keeping keep: (ListedObject) -> Item?) async throws -> [Item] {
        try await reduce(kind, into: []) { items, listed in if let item = keep(listed) { items.append(item) } }
    }

    /// Reads page by page: 10,000 decoded tasks are more than the console's pod may hold.
    func reduce<Result>(
        _ kind: ResourceKind, into initial: Result, _ add: (inout Result, ListedObject) async throws -> Void
    ) async throws -> Result {
        guard !kind.isNamespaced || !namespaces.names.isEmpty else {
            throw ClientError(
                .forbidden,
                """
                You do not have permission to list objects cluster-wide, and no namespace that you can read was found. Enter a namespace in the namespace menu.
                """)
        }
        return try await session.reduce(kind, in: kind.isNamespaced ? namespaces.names : [""], into: initial) {
            try await add(&$0, ListedObject($1, kind: kind))
        }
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
