/// The name of a namespace in a request from the network.
package enum NamespaceName {
    package static let problem = "A namespace name must have 1 to 63 characters: a-z, 0-9 and hyphens."

    package static func isValid(_ name: String) -> Bool {
        (1...63).contains(name.utf8.count)
            && name.unicodeScalars.allSatisfy { ("a"..."z").contains($0) || ("0"..."9").contains($0) || $0 == "-" }
    }
}
