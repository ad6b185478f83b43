/// A span on its way to a collector.
package struct ExportedSpan: Sendable, Hashable {
    /// Identifiers are hexadecimal.
    package var trace: String
    package var id: String
    /// Nil for the first span of a trace.
    package var parent: String?
    package var name: String
    /// In nanoseconds since 1970.
    package var start: UInt64
    package var end: UInt64
    /// Why it failed; nil if it did not.
    package var failure: String?
    package var attributes: [String: String]

    package init(
        trace: String, id: String, parent: String?, name: String, start: UInt64, end: UInt64, failure: String?,
        attributes: [String: String]
    ) {
        self.trace = trace
        self.id = id
        self.parent = parent
        self.name = name
        self.start = start
        self.end = end
        self.failure = failure
        self.attributes = attributes
    }
}
