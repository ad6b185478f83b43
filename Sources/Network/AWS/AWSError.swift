/// Why there are no keys for AWS, and what to do. It never contains a key or a token.
package struct AWSError: Error, Sendable, Hashable, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}
