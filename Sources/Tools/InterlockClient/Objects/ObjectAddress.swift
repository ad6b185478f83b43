import KubeCore

/// An object as a user types it, in every command: `NAME`, `KIND/NAME` or `KIND/NAMESPACE/NAME`.
package struct ObjectAddress: Sendable, Hashable {
    /// What the object can be, in the order in which it is looked for. One kind, if the user named it.
    package var kinds: [NamedKind]
    package var namespace: String?
    package var name: String

    /// - Parameter accepted: the kinds that the command works on.
    package init(parsing text: String, accepting accepted: [NamedKind]) throws(ClientError) {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        func refusal(_ advice: String) -> ClientError {
            ClientError(
                .invalid, "\"\(printable(text))\" is not a valid \(NamedKind.text(of: accepted)) name; \(advice)")
        }
        let isNamespaced = accepted.contains { $0.resource.isNamespaced }
        guard parts.count <= (isNamespaced ? 3 : 2), parts.allSatisfy({ !$0.isEmpty }) else {
            let kind = accepted.count == 1 ? accepted[0].rawValue : "KIND"
            throw refusal(
                "use NAME" + (isNamespaced ? ", \(kind)/NAME or \(kind)/NAMESPACE/NAME" : " or \(kind)/NAME"))
        }
        (kinds, namespace, name) = (accepted, parts.count == 3 ? parts[1] : nil, parts[parts.count - 1])
        guard parts.count > 1 else { return }
        guard let kind = NamedKind(word: parts[0]) else {
            let rest = printable(parts.dropFirst().joined(separator: "/"))
            if let similar = Spelling.closest(to: parts[0], among: accepted.flatMap(\.words)) {
                throw refusal("did you mean \(similar)/\(rest)?")
            }
            let example = parts.count == 2 && isNamespaced ? printable(text) : rest
            throw refusal("start with the kind, such as \(accepted[0].rawValue)/\(example)")
        }
        guard accepted.contains(kind) else { throw refusal("this command does not support \(kind.plural)") }
        kinds = [kind]
    }

    /// For arguments that are files or objects of the cluster. Nil for a file, also for one that is missing.
    package static func unlessFile(_ text: String, exists: Bool, of kind: NamedKind) throws(ClientError) -> Self? {
        let isFileName = [".yaml", ".yml", ".json"].contains { text.lowercased().hasSuffix($0) }
        guard !exists, !isFileName, text != "-", !text.hasSuffix("/") else { return nil }
        guard !text.contains("/") || NamedKind(word: String(text.prefix { $0 != "/" })) == kind else { return nil }
        return try ObjectAddress(parsing: text, accepting: [kind])
    }

    /// Without a cluster to look in, a name alone is one of the first kind.
    package var reference: GuardedReference { GuardedReference(kind: kinds[0].resource, name: name) }

    /// The same, but a name alone stands only for the first kind.
    package var withoutGuessing: ObjectAddress {
        var address = self
        address.kinds = [kinds[0]]
        return address
    }

    /// The namespace that the address or the option `-n` names.
    package func namespace(besides option: String?) throws(ClientError) -> String? {
        if let namespace, let option, namespace != option {
            throw ClientError(
                .invalid,
                "the object's name specifies namespace \(printable(namespace)), but -n specifies \(printable(option)); remove one"
            )
        }
        return namespace ?? option
    }
}
