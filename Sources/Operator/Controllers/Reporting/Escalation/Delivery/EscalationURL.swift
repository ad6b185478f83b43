import HTTP

/// A receiver's URL, checked before anything is sent to it.
struct EscalationURL: Sendable, Hashable {
    /// Complete. It may be a secret, so it is never logged or reported.
    let text: String
    /// `https` or `http`.
    let scheme: String
    /// Host and port, which may be reported.
    let host: String

    /// The message does not contain the URL.
    struct Invalid: Error, Hashable {
        let message: String
    }

    /// - Parameter allowsHTTP: also allows other hosts without TLS. Others on the network can then read and change
    ///   messages.
    init(_ text: String, allowsHTTP: Bool = false) throws(Invalid) {
        guard text.utf8.count <= 2048, text.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7f }) else {
            throw Invalid(message: "the webhook's URL contains spaces or characters that must be percent-encoded")
        }
        guard let separator = text.firstRange(of: "://") else {
            throw Invalid(message: "the webhook's URL is not absolute; use the form https://host/path")
        }
        let scheme = text[..<separator.lowerBound].lowercased()
        let authority = text[separator.upperBound...].prefix { $0 != "/" && $0 != "?" && $0 != "#" && $0 != "\\" }
        guard !authority.contains("@") else {
            throw Invalid(
                message: "the webhook's URL contains a user name or password; put the whole URL in a file instead")
        }
        guard authority.utf8.allSatisfy(HTTPHost.isCharacter) else {
            throw Invalid(message: "the host in the webhook's URL contains invalid characters")
        }
        let name = Self.host(of: authority)
        guard !name.isEmpty else { throw Invalid(message: "the webhook's URL has no host") }
        guard !Self.isMetadata(name) else {
            throw Invalid(message: "the webhook's URL points to a cloud metadata service, which is not allowed")
        }
        switch scheme {
        case "https": break
        case "http" where allowsHTTP || HTTPHost.isLoopback(name): break
        case "http":
            throw Invalid(
                message: """
                    the webhook's URL must begin with https; to allow http, start the controller with \
                    --escalation-allow-http
                    """)
        default: throw Invalid(message: "the webhook's URL must begin with https")
        }
        self.text = text
        self.scheme = scheme
        host = EscalationText.plain(String(authority), limit: 260)
    }

    private static func host(of authority: Substring) -> String {
        if authority.first == "[" { return String(authority.dropFirst().prefix { $0 != "]" }).lowercased() }
        var name = String(authority.prefix { $0 != ":" }).lowercased()
        while name.last == "." { name.removeLast() }
        return name
    }

    /// Clouds give out credentials at these addresses. Checking the URL's text is enough: for another name that leads
    /// there, the server would have no valid certificate.
    private static func isMetadata(_ host: String) -> Bool {
        if ["metadata.google.internal", "metadata", "100.100.100.200", "168.63.129.16", "fd00:ec2::254"].contains(host)
        {
            return true
        }
        // 169.254.0.0/16 and fe80::/10. `isUnusualNumber` finds other notations.
        if host.hasPrefix("169.254.") || host.hasPrefix("fe8") || host.hasPrefix("fe9") || host.hasPrefix("fea")
            || host.hasPrefix("feb")
        {
            return host.contains(":") || host.hasPrefix("169.254.")
        }
        if host.contains(":") { return host.contains("169.254.") || host.contains("a9fe:") }
        return isUnusualNumber(host)
    }

    /// Whether this is an IPv4 address in another notation than four decimal numbers, such as `0xA9FEA9FE` or
    /// `2852039166`. Libraries accept it, but people do not recognize it.
    private static func isUnusualNumber(_ host: String) -> Bool {
        let parts = host.split(separator: ".", omittingEmptySubsequences: false)
        guard let last = parts.last, last.first?.isNumber == true, last.allSatisfy(\.isASCII) else { return false }
        let isNumeric = last.allSatisfy(\.isNumber) || last.hasPrefix("0x")
        guard isNumeric else { return false }
        return parts.count != 4 || parts.contains { $0.count > 1 && $0.first == "0" }
            || parts.contains { UInt8($0) == nil }
    }
}
