import InterlockAPI
import JSON
import KubeCore

/// A restore of etcd that a running controller has noticed. It is passed to the process that replaces that one.
package struct SeenRestore: Sendable, Hashable {
    /// The environment variable that carries it across the restart.
    package static let variable: String = "INTERLOCK_SEEN_RESTORE"

    package let at: Timestamp
    /// What showed it.
    package let sign: String
    /// The policies that halted before.
    package let halts: [String]

    package var text: String {
        let json: JSONValue = ["at": at.json, "sign": .string(sign), "halts": .array(halts.map(JSONValue.string))]
        return json.text()
    }
}

extension SeenRestore {
    /// Nil if the text cannot be read.
    package init?(_ text: String) {
        guard let json = try? JSONValue(parsing: text), let sign = json["sign"]?.stringValue,
            let at = json["at"]?.stringValue.flatMap(Timestamp.init(parsing:))
        else { return nil }
        self.init(at: at, sign: sign, halts: (json["halts"]?.arrayValue ?? []).compactMap(\.stringValue))
    }
}
