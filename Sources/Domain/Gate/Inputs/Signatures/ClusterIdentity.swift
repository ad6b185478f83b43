/// What a signature in a manifest can call a cluster.
package struct ClusterIdentity: Sendable, Hashable {
    /// The namespace whose UID is the ID of a cluster. It cannot be deleted, and no user chooses a UID.
    package static let namespace: String = "kube-system"
    package static let nameSyntax: String = "1 to 100 ASCII characters without spaces or commas"

    private let names: [String]

    /// - Parameter name: as the administrator has given it to the controller.
    package init(name: String?, id: String?) { names = [name, id].compactMap(\.self) }

    package static func isName(_ text: String) -> Bool {
        (1...100).contains(text.utf8.count) && text.utf8.allSatisfy { 0x21...0x7E ~= $0 && $0 != UInt8(ascii: ",") }
    }

    /// Why a statement does not count here; nil if it names this cluster or none.
    package func reason(against statement: PlanStatement) -> String? {
        guard !statement.clusters.isEmpty, !statement.clusters.contains(where: names.contains) else { return nil }
        let own: String = names.isEmpty ? "has no name" : "is \(names.joined(separator: ", with the ID "))"
        return
            "is signed only for \(statement.clusters.inWords), and this cluster \(own); sign the change for this cluster"
    }
}
