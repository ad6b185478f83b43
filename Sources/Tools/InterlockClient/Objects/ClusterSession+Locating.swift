import InterlockAPI
import JSON
import KubeClient
import KubeCore

/// An object that exists, and the session of its namespace.
package struct LocatedObject: Sendable {
    package let session: ClusterSession
    package let reference: GuardedReference
}

extension ClusterSession {
    /// Finds the object that a user named. If there is none, the error suggests what they may have meant.
    package func locate(_ address: ObjectAddress) async throws -> LocatedObject {
        let session = inNamespace(address.namespace ?? namespace)
        let (first, name) = (address.kinds[0], address.name)
        if try await session.has(first, name) { return session.located(first, name) }
        var (searched, found) = ([first], [NamedKind]())
        for kind in address.kinds.dropFirst() {
            guard let exists = try await unlessForbidden({ try await session.has(kind, name) }) else { continue }
            searched.append(kind)
            if exists { found.append(kind) }
        }
        if found.count == 1 { return session.located(found[0], name) }
        guard found.isEmpty else { throw Self.ambiguity(of: name, found.map { "\($0.rawValue)/\(name)" }) }
        let what = searched.count == 1 ? first.resource.kind : NamedKind.text(of: searched)
        let key = ObjectKey(namespace: first.resource.isNamespaced ? session.namespace : "", name: name)
        let advice = try await session.advice(missing: name, of: first)
        throw ClientError(.notFound, printable("there is no \(what) \(key); \(advice)"))
    }

    /// The same in all namespaces that the user may read.
    package func locateEverywhere(_ address: ObjectAddress) async throws -> LocatedObject {
        if address.namespace != nil { return try await locate(address) }
        let scope = try await PendingScope(of: inNamespace(""))
        let found = try await objects(of: address.kinds, in: scope.namespaces, named: address.name)
        if found.count == 1 { return inNamespace(found[0].key.namespace).located(found[0].kind, address.name) }
        guard found.isEmpty else { throw Self.ambiguity(of: address.name, found.map(\.path)) }
        let all = try await objects(of: address.kinds, in: scope.namespaces)
        let advice = Self.similar(to: address.name, among: all).map { "did you mean \($0.path)?" }
        let place = scope.limit.map { "\($0), where you have access" } ?? "in the cluster"
        throw ClientError(
            .notFound,
            printable(
                "there is no \(NamedKind.text(of: address.kinds)) \(address.name) \(place); "
                    + (advice ?? "\(Invocation.command("list -A")) lists the existing objects")))
    }

    private struct Listed {
        let kind: NamedKind
        let key: ObjectKey

        var path: String { "\(kind.rawValue)/\(key)" }
    }

    private func has(_ kind: NamedKind, _ name: String) async throws -> Bool {
        try await find(kind.resource, namespace: kind.resource.isNamespaced ? namespace : nil, name: name) != nil
    }

    private func located(_ kind: NamedKind, _ name: String) -> LocatedObject {
        LocatedObject(session: self, reference: GuardedReference(kind: kind.resource, name: name))
    }

    private func advice(missing name: String, of kind: NamedKind) async throws -> String {
        let kinds = kind == .policy ? [kind] : NamedKind.guarded
        let near = try await objects(of: kinds, in: [kind == .policy ? "" : namespace])
        if kind != .policy, !near.contains(where: { $0.key.name == name }) {
            let elsewhere = try await objects(of: kinds, in: try await readableNamespaces().names, named: name)
            if !elsewhere.isEmpty { return "did you mean \(Self.alternatives(elsewhere.map(\.path)))?" }
        }
        if let similar = Self.similar(to: name, among: near) {
            let prefix = similar.kind == kind ? "" : "\(similar.kind.rawValue)/"
            return "did you mean \(prefix)\(similar.key.name)?"
        }
        return "\(Invocation.command(kind == .policy ? "list policies" : "list -A")) lists the existing objects"
    }

    /// Only what the user may list.
    private func objects(of kinds: [NamedKind], in namespaces: [String], named name: String? = nil) async throws
        -> [Listed]
    {
        var options = ListOptions(limit: 500, content: .metadata, dropsManagedFields: true)
        options.fieldSelector = name.map {
            "metadata.name=" + $0.map { "\\,=".contains($0) ? "\\\($0)" : "\($0)" }.joined()
        }
        var found: [Listed] = []
        for kind in kinds {
            for namespace in namespaces {
                let list = try await unlessForbidden {
                    try await client.listAll(kind.resource, namespace: namespace, options: options)
                }
                for json in list?.objects ?? [] {
                    found.append(Listed(kind: kind, key: try ObjectMeta(json: json["metadata"] ?? .null).key))
                }
            }
        }
        return found
    }

    private static func similar(to name: String, among objects: [Listed]) -> Listed? {
        let names = objects.map(\.key.name)
        // Generated names end in letters that nobody remembers.
        let longer = names.filter { $0.hasPrefix(name) }
        let best = Spelling.closest(to: name, among: names) ?? (longer.count == 1 ? longer[0] : nil)
        return objects.first { $0.key.name == best }
    }

    private static func ambiguity(of name: String, _ paths: [String]) -> ClientError {
        ClientError(.invalid, printable("\(paths.count) objects have the name \(name); use \(alternatives(paths))"))
    }

    private static func alternatives(_ paths: [String]) -> String {
        paths.prefix(3).joined(separator: " or ") + (paths.count > 3 ? " or one of \(paths.count - 3) more" : "")
    }

    /// Nil if RBAC does not let the user read it.
    func unlessForbidden<Value>(_ read: () async throws -> Value) async throws -> Value? {
        do {
            return try await read()
        } catch let error as APIError where error.isForbidden {
            return nil
        }
    }
}
