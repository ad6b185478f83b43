import JSON

/// How much of its lists and texts a message shows. Receivers refuse a message that is too large, and then nobody is told.
struct EscalationRoom: Sendable, Hashable {
    /// The most entries of a list.
    var entries: Int
    /// The most bytes of a text.
    var bytes: Int

    private static let least = EscalationRoom(entries: 0, bytes: 120)
    private static let larger = [
        EscalationRoom(entries: 100, bytes: 1_000), EscalationRoom(entries: 10, bytes: 1_000),
        EscalationRoom(entries: 5, bytes: 400), EscalationRoom(entries: 2, bytes: 200),
    ]

    /// The fullest body that has at most `limit` bytes, or else the smallest.
    static func body(within limit: Int, make: (EscalationRoom) -> JSONValue) -> JSONValue {
        for room in larger {
            let body = make(room)
            if body.bytes().count <= limit { return body }
        }
        return make(least)
    }

    func line(_ text: String) -> String { EscalationText.plain(text, limit: bytes) }

    /// The value with safe texts and short lists. Sets `isCut` if something is missing then.
    func fitted(_ value: JSONValue, isCut: inout Bool) -> JSONValue {
        switch value {
        case .string(let text):
            let shown = line(text)
            if shown != EscalationText.plain(text, limit: .max) { isCut = true }
            return .string(shown)
        case .array(let all):
            if all.count > entries { isCut = true }
            return .array(all.prefix(entries).map { fitted($0, isCut: &isCut) })
        case .object(let members):
            var object = JSONObject()
            for (key, member) in members { object[key] = fitted(member, isCut: &isCut) }
            return .object(object)
        default: return value
        }
    }
}
