import Gate
import InterlockAPI
import JSON
import KubeCore

/// One policy or binding with one exact spec.
///
/// Only the API server writes UIDs and generations, and it never uses a UID again. Every change of a spec gets a new
/// generation. So if a version is the same at two times, the spec was the same in between.
package struct PolicyVersion: Sendable, Hashable {
    package let kind: ResourceKind
    package let name: String
    package let uid: String
    /// The generation. Objects without one have their resource version, which changes with every write.
    package let version: String

    package init(_ expected: ExpectedPolicy, _ object: JSONValue) {
        self.init(expected.kind, name: expected.name, object: object)
    }

    private init(_ kind: ResourceKind, name: String, object: JSONValue) {
        self.kind = kind
        self.name = name
        uid = object[path: "metadata", "uid"]?.stringValue ?? ""
        let generation = object[path: "metadata", "generation"]?.integerValue
        version =
            generation.map { "generation \($0)" }
            ?? "version \(object[path: "metadata", "resourceVersion"]?.stringValue ?? "")"
    }

    /// Reads `line`.
    package init?(line: Substring) {
        let words = line.split(separator: " ", maxSplits: 3).map(String.init)
        guard words.count == 4, let kind = ResourceKind.admissionKinds.first(where: { $0.kind == words[0] }) else {
            return nil
        }
        self.kind = kind
        name = words[1]
        uid = words[2]
        version = words[3]
    }

    /// Whether this is `earlier`, or the very next spec of the same object.
    package func directlyFollows(_ earlier: PolicyVersion) -> Bool {
        guard kind == earlier.kind, name == earlier.name, uid == earlier.uid else { return false }
        if version == earlier.version { return true }
        guard let generation, let before = earlier.generation else { return false }
        return generation > 0 && generation - 1 == before
    }

    private var generation: Int64? {
        let words = version.split(separator: " ")
        return words.count == 2 && words[0] == "generation" ? Int64(words[1]) : nil
    }

    /// Whether an object of the same name has this version and is not being deleted.
    package func matches(_ object: JSONValue) -> Bool {
        object[path: "metadata", "deletionTimestamp"] == nil && PolicyVersion(kind, name: name, object: object) == self
    }

    package var title: String { "\(kind.kind) \(name)" }
    package var line: String { "\(title) \(uid) \(version)" }
}

/// The version of every policy and binding in a set.
package struct PolicyVersions: Sendable, Hashable {
    package let all: [PolicyVersion]
    /// Identifies exactly these versions.
    package let digest: String
    /// The value of `AdmissionSetting.syncAccounts` in these versions.
    package let syncAccounts: [String]

    package init(_ versions: [PolicyVersion], syncAccounts: [String] = []) {
        self.syncAccounts = syncAccounts
        all = versions.sorted { $0.line < $1.line }
        digest = ContentDigest.sha256(.array(all.map { .string($0.line) }))
    }

    /// Reads the `line` of each version.
    package init?(lines text: String) {
        let lines = text.split(separator: "\n")
        let versions = lines.compactMap(PolicyVersion.init(line:))
        guard versions.count == lines.count else { return nil }
        self.init(versions)
    }

    /// Whether each validating policy and binding of `earlier` had, at every moment since, its spec of then or its spec
    /// of now. If both sets are right, nobody could write a false name in between.
    ///
    /// Mutating policies prove nothing, and added validating ones only refuse more.
    package func directlyFollow(_ earlier: PolicyVersions) -> Bool {
        let validating = earlier.all.filter { !$0.kind.isMutating }
        return !validating.isEmpty && validating.allSatisfy { old in all.contains { $0.directlyFollows(old) } }
    }
}
