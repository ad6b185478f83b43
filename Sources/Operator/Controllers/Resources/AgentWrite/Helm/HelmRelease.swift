import HTTPServer
import InterlockAPI
import JSON
import KubeCore
import Text
import YAML

/// One revision of a release, as Helm 3 and 4 store it in a Secret. An agent writes it, so nothing in it is trusted.
struct HelmRelease: Sendable {
    /// What Helm is about to do when it writes a record with this status.
    enum Command: String, Sendable {
        case install = "pending-install"
        case upgrade = "pending-upgrade"
        case rollback = "pending-rollback"
        case uninstall = "uninstalling"

        var word: String { self == .uninstall ? "uninstall" : String(rawValue.dropFirst("pending-".count)) }
    }

    struct Unreadable: Error {}

    static let secretPrefix: String = "sh.helm.release.v1."
    /// A Secret has at most 1 MiB, and manifests shrink to about a tenth.
    private static let maximumBytes: Int = 16 << 20

    let name: String
    let revision: Int
    let status: String
    let objects: [JSONValue]
    private let hooks: [(events: [JSONValue], objects: [JSONValue])]

    init(secret: JSONValue) throws {
        // Kubernetes encodes the value once more.
        guard let outer = secret[path: "data", "release"]?.stringValue.flatMap({ Base64.decode($0.utf8) }),
            let packed = Base64.decode(outer)
        else { throw Unreadable() }
        let isCompressed: Bool = packed.starts(with: [0x1f, 0x8b])
        let record = try JSONValue(parsing: isCompressed ? try Gzip.inflated(packed, limit: Self.maximumBytes) : packed)
        guard let name = record["name"]?.stringValue, let revision = record["version"]?.integerValue,
            secret[path: "metadata", "name"] == .string(Self.secretName(of: name, revision: Int(clamping: revision))),
            revision > 0
        else { throw Unreadable() }
        self.name = name
        self.revision = Int(clamping: revision)
        status = secret[path: "metadata", "labels", "status"]?.stringValue ?? ""
        objects = try Self.objects(in: record["manifest"])
        hooks = try (record["hooks"]?.arrayValue ?? []).map {
            ($0["events"]?.arrayValue ?? [], try Self.objects(in: $0["manifest"]))
        }
    }

    static func secretName(of release: String, revision: Int) -> String { "\(secretPrefix)\(release).v\(revision)" }

    /// The objects of the hooks that a command has yet to run when it writes its record.
    func hookObjects(of command: Command) -> [JSONValue] {
        let phases: [String] = command == .uninstall ? ["post-delete"] : ["pre-", "post-"].map { $0 + command.word }
        return hooks.filter { $0.events.contains { phases.contains($0.stringValue ?? "") } }.flatMap(\.objects)
    }

    private static func objects(in manifest: JSONValue?) throws -> [JSONValue] {
        let bytes = Array((manifest?.stringValue ?? "").utf8)
        return try YAMLParser.documents(
            in: bytes, source: "the manifest", limits: YAMLLimits(maximumBytes: max(1, bytes.count))
        ).flatMap { document -> [JSONValue] in
            let isList: Bool = document.value["kind"]?.stringValue?.hasSuffix("List") == true
            return (isList ? document.value["items"]?.arrayValue : nil) ?? [document.value]
        }.filter { $0[path: "metadata", "name"]?.stringValue != nil }
    }
}

extension ChangeTarget {
    init(ofManifest manifest: JSONValue) {
        self.init(
            apiVersion: manifest["apiVersion"]?.stringValue ?? "v1", kind: manifest["kind"]?.stringValue ?? "",
            name: manifest[path: "metadata", "name"]?.stringValue ?? "")
    }

    /// Whatever their API versions.
    func isSameObject(as other: ChangeTarget) -> Bool { kind == other.kind && name == other.name }
}
