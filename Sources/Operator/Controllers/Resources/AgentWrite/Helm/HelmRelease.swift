import Gate
import HTTPServer
import InterlockAPI
import JSON
import KubeCore
import Text

/// One revision of a release, as Helm 3 and 4 store it in a Secret. An agent writes it, so nothing in it is trusted.
struct HelmRelease: Sendable {
    /// What Helm is about to do when it writes a record with this status.
    enum Command: String, Sendable {
        case install = "pending-install"
        case upgrade = "pending-upgrade"
        case rollback = "pending-rollback"
        case uninstall = "uninstalling"

        var word: String { self == .uninstall ? "uninstall" : String(rawValue.dropFirst("pending-".count)) }

        /// Approvers read it and their approval binds it, so it says whether the way back is included.
        func objective(for release: String) -> String {
            "helm \(word) \(release)" + (self == .install || self == .upgrade ? HelmRollback.objectiveSuffix : "")
        }
    }

    static let secretPrefix: String = "sh.helm.release.v1."
    /// A Secret has at most 1 MiB, and a release shrinks to about an eighth.
    private static let maximumBytes: Int = 8 << 20

    let name: String
    let revision: Int
    /// The revision that a rollback returns to.
    let restoredRevision: Int?
    /// Whether Helm uses server-side apply, as Helm 4 does by default.
    let isServerSide: Bool
    /// The YAML documents of its manifest, unparsed, because most of them do not change.
    let documents: [HelmDocument]
    private let hooks: [(events: [JSONValue], manifest: String)]

    init(secret: JSONValue) throws(HelmGap) {
        let record: JSONValue = try Self.record(in: secret)
        guard let name = record["name"]?.stringValue, let revision = record["version"]?.integerValue,
            secret[path: "metadata", "name"] == .string(Self.secretName(of: name, revision: Int(clamping: revision))),
            revision > 0
        else { throw .unreadable }
        self.name = name
        isServerSide = record["apply_method"] == "ssa"
        self.revision = Int(clamping: revision)
        restoredRevision = record[path: "info", "description"]?.stringValue?.wholeMatch(of: #/Rollback to (\d+)/#)
            .flatMap { Int($0.1) }
        documents = try HelmDocument.all(in: record["manifest"]?.stringValue ?? "")
        hooks = (record["hooks"]?.arrayValue ?? []).map {
            ($0["events"]?.arrayValue ?? [], $0["manifest"]?.stringValue ?? "")
        }
    }

    private static func record(in secret: JSONValue) throws(HelmGap) -> JSONValue {
        // Kubernetes encodes the value once more.
        guard let outer = secret[path: "data", "release"]?.stringValue.flatMap({ Base64.decode($0.utf8) }),
            var bytes = Base64.decode(outer)
        else { throw .unreadable }
        do throws(CompressionError) {
            if bytes.starts(with: [0x1f, 0x8b]) { bytes = try Gzip.inflated(bytes, limit: maximumBytes) }
        } catch {
            guard case .tooLarge = error else { throw .unreadable }
            throw HelmGap("its record is larger than \(maximumBytes >> 20) MiB")
        }
        guard hasFewValues(bytes) else { throw .tooManyValues }
        do { return try JSONValue(parsing: bytes) } catch { throw .unreadable }
    }

    /// A parsed value takes many times the memory of its text, so a limit in bytes is not enough.
    private static func hasFewValues(_ json: [UInt8]) -> Bool {
        var (index, count, isInText) = (0, 0, false)
        let (quote, backslash, comma, colon, bracket) = (
            UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: ","), UInt8(ascii: ":"), UInt8(ascii: "[")
        )
        while index < json.count, count <= HelmParser.maximumValues {
            let byte: UInt8 = json[index]
            if byte == quote { isInText.toggle() }
            if !isInText, byte == comma || byte == colon || byte == bracket { count += 1 }
            index += byte == backslash ? 2 : 1
        }
        return count <= HelmParser.maximumValues
    }

    static func secretName(of release: String, revision: Int) -> String { "\(secretPrefix)\(release).v\(revision)" }

    /// The hooks that a command has yet to run when it writes its record.
    func hookDocuments(of command: Command) -> [HelmDocument] {
        guard command == .uninstall else { return hookDocuments(for: ["pre-", "post-"].map { $0 + command.word }) }
        // An uninstall writes its record again after the first run of a hook. The approval of that run covers the second.
        let earlier: [HelmDocument] = hookDocuments(for: ["pre-delete"])
        return hookDocuments(for: ["post-delete"]).filter { !earlier.contains($0) }
    }

    func hookDocuments(for phases: [String]) -> [HelmDocument] {
        hooks.filter { $0.events.contains { phases.contains($0.stringValue ?? "") } }.map {
            HelmDocument(text: $0.manifest)
        }
    }
}

/// Why a release is judged one object at a time. It never quotes a parser, whose message could contain a value of the chart.
struct HelmGap: Error {
    let message: String

    init(_ message: String) { self.message = message }

    static let unreadable = HelmGap("its record cannot be read")
    static let tooManyValues = HelmGap("more than \(HelmParser.maximumValues) values would have to be read")
    static let tooManyObjects = HelmGap("it changes more than \(HelmStep.maximumChanged) objects")
}

extension ChangeTarget {
    init(ofManifest manifest: JSONValue) {
        self.init(
            apiVersion: manifest["apiVersion"]?.stringValue ?? "v1", kind: manifest["kind"]?.stringValue ?? "",
            name: manifest[path: "metadata", "name"]?.stringValue ?? "")
    }
}
