import ArgumentParser
import FoundationEssentials
import InterlockClient

/// The object argument. As in kubectl, a space can stand for the slash after the kind.
struct ObjectArguments: ParsableArguments {
    static let forms: String = "NAME, KIND/NAME or KIND/NAMESPACE/NAME"

    @Argument(
        help: ArgumentHelp("\(forms) of a task, pool or agent.", valueName: "object"),
        completion: .custom { _, _, _ in ObjectNames.found })
    var object: [String]

    func validate() throws { _ = try address() }

    func address(accepting kinds: [NamedKind] = NamedKind.guarded) throws -> ObjectAddress {
        try ObjectAddress(arguments: object, accepting: kinds)
    }
}

extension ObjectAddress {
    init(arguments: [String], accepting kinds: [NamedKind] = NamedKind.guarded) throws {
        guard arguments.count == 1 || (arguments.count == 2 && NamedKind(word: arguments[0]) != nil) else {
            throw ValidationError(
                "\"\(printable(arguments.joined(separator: " ")))\" is not a single object; use \(ObjectArguments.forms)"
            )
        }
        try self.init(argument: arguments.joined(separator: "/"), accepting: kinds)
    }

    /// Its error is one of usage.
    init(argument: String, accepting kinds: [NamedKind]) throws {
        do throws(ClientError) {
            try self.init(parsing: argument, accepting: kinds)
        } catch {
            throw ValidationError(error.message)
        }
    }

    static func guarded(_ argument: String) throws -> ObjectAddress {
        try ObjectAddress(argument: argument, accepting: NamedKind.guarded)
    }

    /// For arguments that are files or objects of the cluster.
    static func sorting(_ arguments: [String], of kind: NamedKind) throws -> (files: [String], objects: [ObjectAddress])
    {
        let addresses = try arguments.map {
            try unlessFile($0, exists: FileManager.default.fileExists(atPath: $0), of: kind)
        }
        return (zip(arguments, addresses).filter { $1 == nil }.map(\.0), addresses.compactMap(\.self))
    }

    /// The name of a policy, with or without its kind.
    static func policyName(_ argument: String) throws -> String {
        try ObjectAddress(argument: argument, accepting: [.policy]).name
    }
}

extension ConnectionOptions {
    /// Runs `body` with the object that the user named, and a session in its namespace.
    func withObject(
        _ address: ObjectAddress, _ body: (ClusterSession, GuardedReference) async throws -> Void
    ) async throws {
        _ = try address.namespace(besides: namespace)
        try await withSession { session in
            let found = try await session.locate(address)
            try await body(found.session, found.reference)
        }
    }
}
