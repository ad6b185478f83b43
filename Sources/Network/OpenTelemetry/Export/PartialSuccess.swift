import JSON
import Protobuf

/// What a collector says when it accepts a request but not all of it, or has a warning.
package struct PartialSuccess: Sendable, Hashable {
    package var rejectedSpans: Int64 = 0
    /// The collector's words; may be empty.
    package var message: String = ""

    /// Nil if the answer reports nothing. The status has said that the request arrived, so a body that is not OTLP's
    /// reports nothing, too.
    package init?(answer body: [UInt8]) {
        // Collectors should answer as they were asked, but not all do. No message of protobuf is also JSON.
        if let json = try? JSONValue(parsing: body, limits: JSONLimits(maximumDepth: 8)) {
            let report = json["partialSuccess"] ?? json["partial_success"]
            let count = report?["rejectedSpans"] ?? report?["rejected_spans"]
            rejectedSpans =
                count?.stringValue.flatMap { Int64($0) } ?? count?.doubleValue.flatMap(Int64.init(exactly:)) ?? 0
            message = (report?["errorMessage"] ?? report?["error_message"])?.stringValue ?? ""
        } else if (try? read(protobuf: body)) == nil {
            return nil
        }
        guard rejectedSpans > 0 || !message.isEmpty else { return nil }
    }

    private mutating func read(protobuf body: [UInt8]) throws(ProtobufReader.Failure) {
        var answer = ProtobufReader(body[...])
        while let (field, value) = try answer.next() {
            guard field == 1, case .bytes(let bytes) = value else { continue }
            var report = ProtobufReader(bytes)
            while let (field, value) = try report.next() {
                switch (field, value) {
                case (1, .varint(let count)): rejectedSpans = Int64(truncatingIfNeeded: count)
                case (2, .bytes(let text)): message = String(decoding: text, as: UTF8.self)
                default: break
                }
            }
        }
    }
}
