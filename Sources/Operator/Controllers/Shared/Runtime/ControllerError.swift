/// Why a reconciler cannot continue.
public struct ControllerError: Error, Sendable, Hashable, CustomStringConvertible {
    private enum Code: Sendable, Hashable {
        case statusCannotBeWritten
        case outdatedRead(String)
        case outdatedPolicies
        case blocked(String)
        case notAdmitting(String)
        case stopped
    }

    private let code: Code

    /// A merge patch cannot write a null.
    static let statusCannotBeWritten = ControllerError(code: .statusCannotBeWritten)
    /// The object has changed since it was read. The next reconcile reads it again.
    static func outdatedRead(_ object: String) -> ControllerError { ControllerError(code: .outdatedRead(object)) }
    /// The cache lacks the newest version of a policy.
    static let outdatedPolicies = ControllerError(code: .outdatedPolicies)
    /// Nothing can be admitted now.
    static func blocked(_ message: String) -> ControllerError { ControllerError(code: .blocked(message)) }
    /// A process without the role `admitting` was about to admit something, which is a bug.
    static func notAdmitting(_ object: String) -> ControllerError { ControllerError(code: .notAdmitting(object)) }
    static let stopped = ControllerError(code: .stopped)

    public var description: String {
        switch code {
        case .statusCannotBeWritten:
            "the status contains a null, which cannot be written; remove null fields from the object's spec"
        case .outdatedRead(let object): "\(object) changed during reconciliation; the controller will retry"
        case .outdatedPolicies: "a GuardPolicy has just changed; nothing is written until the controller has read it"
        case .blocked(let message): message
        case .notAdmitting(let object):
            "this process must not admit \(object); nothing was written"
        case .stopped: "the controller is stopping"
        }
    }

    /// Whether it is enough to reconcile again soon.
    var isOutdatedRead: Bool {
        if case .outdatedRead = code { return true }
        return false
    }

    /// For metrics: one of a few fixed words.
    public var label: String {
        switch code {
        case .statusCannotBeWritten: "status"
        case .outdatedRead, .outdatedPolicies: "outdated"
        case .blocked: "blocked"
        case .notAdmitting: "not-admitting"
        case .stopped: "stopped"
        }
    }
}
