import InterlockAPI
import KubeCore
import Text

/// A Kubernetes event about an object.
struct ResourceEvent: Sendable, Hashable {
    var reason: String
    var note: String
    var isWarning = false

    init(_ reason: String, _ note: String, isWarning: Bool = false) {
        self.reason = reason
        // Sanitize the text: tools print events unchanged, and approvers and agents write parts of them.
        self.note = TerminalText.line(note)
        self.isWarning = isWarning
    }
}
