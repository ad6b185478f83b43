import HTTP

/// The address of a service, in the parts that a signature covers.
package struct AWSEndpoint: Sendable, Hashable {
    package let scheme: String
    /// As the `Host` header has it: in lower case, and without the scheme's usual port.
    package let host: String
    /// Percent-encoded; empty, or without a slash at the end.
    package let path: String

    package var origin: String { "\(scheme)://\(host)" }

    /// Nil unless the text is an `http` or `https` URL without user, query and fragment.
    package init?(_ text: String) {
        guard let separator = text.firstRange(of: "://"),
            text.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7f && !"?#\\".utf8.contains($0) })
        else { return nil }
        scheme = text[..<separator.lowerBound].lowercased()
        let rest = text[separator.upperBound...]
        let authority = rest.prefix { $0 != "/" }
        guard let port = ["http": ":80", "https": ":443"][scheme], !authority.isEmpty, authority.first != ":",
            authority.utf8.allSatisfy(HTTPHost.isCharacter)
        else { return nil }
        host = (authority.hasSuffix(port) ? authority.dropLast(port.count) : authority).lowercased()
        var path = rest.dropFirst(authority.count)
        while path.last == "/" { path.removeLast() }
        self.path = String(path)
    }

    /// Amazon's own server of a service.
    package init(service: String, region: String) {
        scheme = "https"
        host = "\(service).\(region).amazonaws.com" + (region.hasPrefix("cn-") ? ".cn" : "")
        path = ""
    }

    /// The host without port and brackets.
    var hostName: String {
        String(host.hasPrefix("[") ? host.dropFirst().prefix { $0 != "]" } : host.prefix { $0 != ":" })
    }

    /// The proxy that the environment names for it; never one for this machine.
    package func proxy(in environment: [String: String]) -> HTTPProxy? {
        HTTPHost.isLoopback(hostName) ? nil : HTTPProxy(environment: environment, scheme: scheme)
    }

    /// The authorities that the variables of AWS' tools name, or else those of the system.
    package static func tls(in environment: [String: String]) -> HTTPClientTLS {
        HTTPClientTLS(authorities: environment.setting("AWS_CA_BUNDLE").map { .file($0) })
    }

    /// The address that the variables of AWS' tools give a service, such as `S3`; nil if they give none.
    package static func configured(for service: String, in environment: [String: String]) -> String? {
        environment.setting("AWS_ENDPOINT_URL_\(service)") ?? environment.setting("AWS_ENDPOINT_URL")
    }
}
