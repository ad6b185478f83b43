import JSON
import Text

/// Limits of one text.
public struct YAMLLimits: Sendable {
    /// The API server's limit for a request.
    public var maximumBytes: Int
    /// The maximum nesting of lists and mappings, with aliases expanded.
    public var maximumDepth: Int
    /// How many bytes of JSON aliases and merges may add to one text.
    public var maximumExpansion: Int
    /// Whether a mapping may have a key twice. The last value then wins, as in Helm.
    package var allowsDuplicateKeys: Bool = false

    public init(maximumBytes: Int = 3 << 20, maximumDepth: Int = 256, maximumExpansion: Int = 1 << 20) {
        self.maximumBytes = maximumBytes
        self.maximumDepth = maximumDepth
        self.maximumExpansion = maximumExpansion
    }
}

/// Parses YAML and JSON as Kubernetes does: YAML 1.1 with JSON's values.
///
/// It rejects texts for which kubectl guesses or lets the last of two values win: duplicate keys, a merge after a key
/// that it would change, numbers that are not finite, and unknown tags.
public enum YAMLParser {
    /// The documents of one text in order, without empty ones.
    ///
    /// `source` names the text in errors, usually a file.
    public static func documents(
        in bytes: some Sequence<UInt8>, source: String, limits: YAMLLimits = YAMLLimits()
    ) throws(YAMLError) -> [YAMLDocument] {
        var bytes = Array(bytes)
        guard bytes.count <= limits.maximumBytes else {
            throw YAMLError(
                source: source, position: SourcePosition(line: 1, column: 1),
                message: "the text has \(bytes.count) bytes; at most \(limits.maximumBytes) are read")
        }
        do throws(TextDecodingError) {
            bytes = try TextDecoder.utf8(bytes)
        } catch {
            throw YAMLError(
                source: source, position: SourcePosition(of: error.offset, in: bytes), message: error.description)
        }
        // As kubectl does; otherwise a literal block at the end would have another value there.
        if bytes.last != UInt8(ascii: "\n") { bytes.append(UInt8(ascii: "\n")) }
        if let documents = try JSONText.documents(bytes, source: source, limits: limits) { return documents }
        return try bytes.withUnsafeBufferPointer { (buffer) throws(YAMLError) in
            var composer = try YAMLComposer(buffer, source: source, limits: limits)
            return try composer.documents()
        }
    }

    /// The number of keys, scalars, lists and mappings, without the memory that they would take. Nil if there are more than
    /// `limit`, or if the text is not YAML.
    package static func numberOfNodes(in bytes: [UInt8], upTo limit: Int) -> Int? {
        do {
            return try bytes.withUnsafeBufferPointer { buffer in
                var events = try YAMLEvents(buffer, source: "")
                var (count, depth): (Int, Int) = (0, 0)
                // The time that libyaml takes grows with the square of the depth.
                while count <= limit, depth <= YAMLLimits().maximumDepth {
                    switch try events.next().kind {
                    case .streamEnd: return count
                    case .scalar, .alias: count += 1
                    case .sequenceStart, .mappingStart: (count, depth) = (count + 1, depth + 1)
                    case .sequenceEnd, .mappingEnd: depth -= 1
                    default: continue
                    }
                }
                return nil
            }
        } catch {
            return nil
        }
    }

    public static func documents(
        in text: String, source: String, limits: YAMLLimits = YAMLLimits()
    ) throws(YAMLError) -> [YAMLDocument] {
        try documents(in: text.utf8, source: source, limits: limits)
    }
}

extension SourcePosition {
    /// The position of the byte `offset`.
    init(of offset: Int, in bytes: [UInt8]) {
        var (line, column) = (1, 1)
        for byte in bytes.prefix(offset) {
            if byte == UInt8(ascii: "\n") {
                line += 1
                column = 1
            } else if byte & 0xC0 != 0x80 {
                column += 1
            }
        }
        self.init(line: line, column: column)
    }
}
