import Text

/// The path and query of a page. Filters and paging are in the query, so that each view has a link.
struct PageAddress: Sendable, Hashable {
    var path: String
    private(set) var query: [String: String] = [:]

    init(_ path: String, query: [String: String] = [:]) {
        self.path = path
        self.query = query.filter { !$0.value.isEmpty }
    }

    /// Nil for an empty value, too.
    subscript(name: String) -> String? { query[name] }

    /// With another value for one name; nil removes it. A list begins at its first page again.
    func with(_ name: String, _ value: String?) -> PageAddress {
        var query = query
        query[Paging.name] = nil
        query[name] = value
        return PageAddress(path, query: query)
    }

    var text: String {
        let pairs = query.sorted { $0.key < $1.key }.map {
            "\(PercentEncoding.encode($0.key))=\(PercentEncoding.encode($0.value))"
        }
        return path + (pairs.isEmpty ? "" : "?" + pairs.joined(separator: "&"))
    }
}
