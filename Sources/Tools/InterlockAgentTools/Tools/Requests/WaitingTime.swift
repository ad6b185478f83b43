import InterlockClient
import JSON
import KubeCore

/// How long a call waits for the controller.
enum WaitingTime {
    /// In seconds. The OpenAI Agents SDK gives a whole call 5, and the requests around the wait need some.
    static let usual = 3
    /// In seconds. Most other clients give up after a minute.
    static let longest = 55

    static let schema: JSONValue = [
        "type": ["integer", "null"], "minimum": 0, "maximum": longest.json,
        "description": .string("Maximum wait. Default: \(usual). Raise it only if your client waits that long."),
    ]

    static func limit(_ seconds: JSONValue?) throws(ClientError) -> Duration {
        guard let seconds, !seconds.isNull else { return .seconds(usual) }
        guard let count = seconds.integerValue, (0...Int64(longest)).contains(count) else {
            throw ClientError(.invalid, "seconds must be an integer from 0 to \(longest)")
        }
        return .seconds(count)
    }
}
