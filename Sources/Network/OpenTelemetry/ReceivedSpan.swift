import JSON

/// One span that another program sent.
public struct ReceivedSpan: Sendable, Hashable {
    /// 32 hexadecimal digits.
    public var trace = ""
    /// 16 hexadecimal digits.
    public var id = ""
    public var parent = ""
    public var name = ""
    /// The name of the library that made it.
    public var scope: String = ""
    /// In nanoseconds since 1970.
    public var start: UInt64 = 0
    public var end: UInt64 = 0
    public var hasFailed = false
    public var attributes: [String: JSONValue] = [:]
    /// The attributes of the program that sent it. Its spans share them, because a copy for each would take memory in
    /// proportion to their product.
    public var resource: [String: JSONValue] = [:]

    public init() {}

    public func text(_ names: String...) -> String? { names.lazy.compactMap { value($0)?.stringValue }.first }
    public func integer(_ names: String...) -> Int64? { names.lazy.compactMap { value($0)?.integerValue }.first }

    /// The text of one of the span's own attributes, or the JSON of a list or map.
    public func content(_ names: String...) -> String? {
        names.lazy.compactMap { attributes[$0] }.first.map { $0.stringValue ?? $0.text() }
    }

    private func value(_ name: String) -> JSONValue? { attributes[name] ?? resource[name] }
}
