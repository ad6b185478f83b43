import HTTPServer
import InterlockClient

/// The namespace that a visitor chose. It is in the address once, and then in a cookie, so that every link keeps it.
struct NamespaceChoice: Sendable, Hashable {
    private static let chosenCookie: String = "interlock-namespace"
    private static let readableCookie: String = "interlock-readable"

    /// Nil for all that the visitor may read.
    let name: String?
    /// The namespaces in which the visitor had a role a moment ago. To find them costs a request for each namespace of the
    /// cluster, and a page is loaded every few seconds. A false cookie gives no rights: the API server judges each list.
    let remembered: [String]?
    /// Whether this request made the choice.
    private let isNew: Bool

    /// Nil if the address has a name that no namespace can have.
    init?(_ request: HTTPServer.Request) {
        func cookie(_ name: String) -> String? {
            request.cookies.first { $0.hasPrefix(name + "=") }.map { String($0.dropFirst(name.count + 1)) }
        }
        let asked = request.query("namespace")
        guard asked.map({ $0.isEmpty || NamespaceName.isValid($0) }) ?? true else { return nil }
        name = (asked ?? cookie(Self.chosenCookie)).flatMap { NamespaceName.isValid($0) ? $0 : nil }
        isNew = asked != nil
        let names = (cookie(Self.readableCookie) ?? "").split(separator: ".").map(String.init)
        remembered = isNew || names.isEmpty || !names.allSatisfy(NamespaceName.isValid) ? nil : names
    }

    /// The header `Set-Cookie`; nil if the browser has nothing to learn.
    func header(readable: ReadableNamespaces) -> String? {
        let rest = "HttpOnly; SameSite=Strict; Path=/"
        if isNew { return "\(Self.chosenCookie)=\(name ?? ""); \(rest)" }
        // A browser keeps 4 KB.
        guard case .only(let names) = readable, names != remembered, (1...50).contains(names.count) else { return nil }
        return "\(Self.readableCookie)=\(names.joined(separator: ".")); Max-Age=60; \(rest)"
    }
}
