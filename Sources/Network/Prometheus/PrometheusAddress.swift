import HTTP

/// The address of a Prometheus server: `http` or `https`, host, port, and the path before its API.
public struct PrometheusAddress: Sendable, Hashable {
    /// Without a slash at the end.
    public let base: String
    public let scheme: String
    /// Whether it is this machine, so that requests do not leave it.
    public let isLocal: Bool

    /// - Parameter text: the configured address, without credentials, query and fragment.
    public init(_ text: String) throws(PrometheusError) {
        func invalid(_ reason: String) -> PrometheusError {
            PrometheusError(
                .configuration, "the address of Prometheus \(reason), as in https://prometheus.example:9090")
        }
        guard text.utf8.count <= 2048, text.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7f && $0 != UInt8(ascii: "\\") })
        else { throw invalid("contains spaces or characters that must be percent-encoded; write it without them") }
        guard let separator = text.firstRange(of: "://") else {
            throw invalid("is not absolute; write the scheme, host and port")
        }
        scheme = text[..<separator.lowerBound].lowercased()
        guard scheme == "http" || scheme == "https" else {
            throw invalid("is neither https nor http; write one of them")
        }
        let rest = text[separator.upperBound...]
        guard !rest.contains("?"), !rest.contains("#") else {
            throw invalid("contains a query or a fragment; write only the part before /api/v1")
        }
        let authority = rest.prefix { $0 != "/" }
        guard !authority.contains("@") else {
            throw invalid("contains a user name or password; put the password into a file and write only the address")
        }
        guard !authority.isEmpty, authority.first != ":", authority.utf8.allSatisfy(HTTPHost.isCharacter) else {
            throw invalid("has no host, or a host with invalid characters; write a name or an address")
        }
        var path = rest.dropFirst(authority.count)
        while path.last == "/" { path.removeLast() }
        base = "\(scheme)://\(authority)\(path)"
        isLocal = Self.isLoopback(authority)
    }

    private static func isLoopback(_ authority: Substring) -> Bool {
        // Only an IPv6 address is in brackets.
        if authority.hasPrefix("[") { return authority.dropFirst().prefix { $0 != "]" } == "::1" }
        return HTTPHost.isLoopback(authority.prefix { $0 != ":" }.lowercased())
    }
}
