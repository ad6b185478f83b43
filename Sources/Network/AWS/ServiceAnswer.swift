import JSON
import Text

/// Reads what services answer: the few elements that are needed, from XML or JSON.
package struct ServiceAnswer {
    private let text: String
    private let json: JSONValue?

    package init(_ body: [UInt8]) {
        text = String(decoding: body, as: UTF8.self)
        // What is no JSON is read as XML.
        json = try? JSONValue(parsing: body, limits: JSONLimits(maximumDepth: 8))
    }

    /// The text of the first element or member with this name; nil if there is none, or it is empty.
    subscript(name: String) -> String? {
        if let json { return json[name]?.stringValue.flatMap { $0.isEmpty ? nil : $0 } }
        guard let start = text.firstRange(of: "<\(name)>"),
            let stop = text[start.upperBound...].firstRange(of: "</\(name)>")
        else { return nil }
        let entities = [
            ("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&#34;", "\""), ("&#39;", "'"), ("&amp;", "&"),
        ]
        let value = entities.reduce(text[start.upperBound..<stop.lowerBound].withoutOuterSpace) {
            $0.replacing($1.0, with: $1.1)
        }
        return value.isEmpty ? nil : value
    }

    /// `: AccessDenied, Access Denied`, to continue a sentence; empty if the server gave no reason.
    ///
    /// - Parameter secrets: what the request contained, because servers repeat what they find wrong.
    package func reason(hiding secrets: [String]) -> String {
        let parts = [self["Code"] ?? self["code"], self["Message"] ?? self["message"]].compactMap(\.self)
            .map { TerminalText.line(SecretText.hide(secrets, in: $0), limit: 200) }
        return parts.isEmpty ? "" : ": " + parts.joined(separator: ", ")
    }

    /// The keys in an answer of the token service or of a container's agent; nil if it has none, or an unreadable end.
    var credentials: AWSCredentials? {
        guard let key = self["AccessKeyId"], let secret = self["SecretAccessKey"] else { return nil }
        var keys = AWSCredentials(
            accessKey: key, secretKey: secret, sessionToken: self["SessionToken"] ?? self["Token"])
        if let end = self["Expiration"] {
            guard let expiry = Self.seconds(of: end) else { return nil }
            keys.expiry = expiry
        }
        return keys
    }

    /// Of a time in RFC 3339.
    static func seconds(of time: String) -> Int64? {
        func numbers(_ text: Substring) -> [Int64] {
            text.split { !("0"..."9").contains($0) }.compactMap { $0.count <= 4 ? Int64($0) : nil }
        }
        let parts = numbers(time.prefix(19))
        guard parts.count == 6 else { return nil }
        let date = CivilDate(year: parts[0], month: parts[1], day: parts[2])
        guard date.isValid else { return nil }
        let local = date.daysSinceEpoch * 86_400 + parts[3] * 3_600 + parts[4] * 60 + parts[5]
        let zone = time.dropFirst(19).drop { $0 == "." || ("0"..."9").contains($0) }
        if zone.isEmpty || zone == "Z" { return local }
        let offset = numbers(zone)
        guard offset.count == 2, zone.first == "+" || zone.first == "-" else { return nil }
        return local + (zone.first == "+" ? -1 : 1) * (offset[0] * 3_600 + offset[1] * 60)
    }
}
