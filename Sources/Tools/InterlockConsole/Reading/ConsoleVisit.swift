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
    func all(_ kind: ResourceKind) async throws -> [JSONValue] {
        guard !kind.isNamespaced || !namespaces.names.isEmpty else {
            throw ClientError(
                .forbidden,
                "You may not list the whole cluster, and no namespace was found that you may list. Name one in the menu of namespaces."
            )
        }
        var all: [JSONValue] = []
        for namespace in kind.isNamespaced ? namespaces.names : [""] {
            let options = ListOptions(limit: 500, dropsManagedFields: true)
            all += try await session.client.listAll(kind, namespace: namespace, options: options).objects
        }
        return all
    }

    func all<Resource: CustomResource>(_ type: Resource.Type) async throws -> [Resource] {
        try await all(Resource.kind).map { json in try Resource(json: json) }
    }

    /// Tasks, pools or agents.
    func objects(_ kind: ResourceKind) async throws -> [GuardedObject] {
        GuardedObject.decodable(among: try await all(kind), kind: kind)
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
