import InterlockClient

/// The value of an option that names where a server listens.
enum ListenAddress {
    /// Reads `host:port`. An IPv6 address is in brackets.
    static func read(_ text: String, of option: String) throws -> (host: String, port: Int) {
        guard let colon = text.lastIndex(of: ":"), let port = Int(text[text.index(after: colon)...]),
            (0...65_535).contains(port)
        else { throw CommandExit.error("\(option) must be host:port, such as 127.0.0.1:8080, not \(printable(text))") }
        var host = String(text[..<colon])
        if host.hasPrefix("["), host.hasSuffix("]") { host = String(host.dropFirst().dropLast()) }
        guard !host.isEmpty else {
            throw CommandExit.error("\(option) requires a host before the port, such as 127.0.0.1:8080")
        }
        return (host, port)
    }
}
