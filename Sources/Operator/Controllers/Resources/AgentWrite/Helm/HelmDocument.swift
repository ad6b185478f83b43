import Gate
import JSON
import YAML

/// One YAML document of a manifest.
struct HelmDocument: Sendable, Hashable {
    private static let maximumInManifest: Int = 10_000

    let text: String
    /// Whether it has replicas and an image, which people and agents also change without Helm.
    var isWorkload: Bool = false

    /// Splits at the lines that Helm puts between documents.
    static func all(in manifest: String) throws(HelmGap) -> [HelmDocument] {
        let bytes = Array(manifest.utf8)
        let (newline, hyphen, letter) = (UInt8(ascii: "\n"), UInt8(ascii: "-"), UInt8(ascii: "k"))
        var documents: [HelmDocument] = []
        var (start, line, isWorkload) = (0, 0, false)
        while line <= bytes.count {
            var end: Int = line
            while end < bytes.count, bytes[end] != newline { end += 1 }
            let isCandidate: Bool = end > line && end - line < 20 && (bytes[line] == hyphen || bytes[line] == letter)
            let text: String = isCandidate ? String(decoding: bytes[line..<end], as: UTF8.self) : ""
            isWorkload = isWorkload || text == "kind: Deployment" || text == "kind: StatefulSet"
            if text == "---" || end == bytes.count {
                guard documents.count < maximumInManifest else {
                    throw HelmGap("it has more than \(maximumInManifest) objects")
                }
                documents.append(
                    HelmDocument(
                        text: String(decoding: bytes[start..<(text == "---" ? line : end)], as: UTF8.self),
                        isWorkload: isWorkload))
                (start, isWorkload) = (end, false)
            }
            line = end + 1
        }
        return documents
    }
}

/// Parses the documents of one command, within a limit for all of them.
struct HelmParser {
    static let maximumValues: Int = 200_000

    private var values: Int = 0

    mutating func objects(in documents: [HelmDocument]) throws -> [JSONValue] {
        var objects: [JSONValue] = []
        for document in documents {
            try Task.checkCancellation()
            let bytes = Array(document.text.utf8)
            guard bytes.count <= 2 << 20 else { throw HelmGap("one of its objects is larger than 2 MiB") }
            // Each value follows a `,`, `-`, `:`, `?`, `[` or `{`, so this counts too many rather than too few.
            let most: Int = bytes.count {
                $0 == 0x2C || $0 == 0x2D || $0 == 0x3A || $0 == 0x3F || $0 == 0x5B || $0 == 0x7B
            }
            // A single string, such as a dashboard, can contain thousands of them.
            let nodes: Int? =
                most > 1_000 ? YAMLParser.numberOfNodes(in: bytes, upTo: min(most, Self.maximumValues - values)) : nil
            values += nodes ?? most
            guard values <= Self.maximumValues else { throw HelmGap.tooManyValues }
            var limits = YAMLLimits(maximumExpansion: min(bytes.count * 2, 64 << 10))
            limits.allowsDuplicateKeys = true
            do {
                objects += try YAMLParser.documents(in: bytes, source: "the manifest", limits: limits).flatMap {
                    parsed -> [JSONValue] in
                    let isList: Bool = parsed.value["kind"]?.stringValue?.hasSuffix("List") == true
                    return (isList ? parsed.value["items"]?.arrayValue : nil) ?? [parsed.value]
                }
            } catch { throw HelmGap.unreadable }
        }
        return objects.compactMap { object in
            guard object[path: "metadata", "name"]?.stringValue == nil else { return object }
            guard object.isHelmHook, let name = object.generatedName else { return nil }
            return object.merging(patch: ["metadata": ["name": .string(name)]])
        }
    }
}
