import KubeCore

/// A harm that a change would do in the cluster as it is now.
package struct PlannedEffect: SchemaObject {
    package enum Kind: String, SchemaEnum {
        case dataLost = "DataLost"
        case workLost = "WorkLost"
        case accessGained = "AccessGained"
        case unknown = "Unknown"
    }

    package var type: Kind = .unknown
    package var text: String = ""
    package var isOutage: Bool?
    package var dependents: [String] = []

    package init() {}

    package init(_ type: Kind, _ text: String) { (self.type, self.text) = (type, text) }

    package static let fields: [Field<Self>] = [
        .required("type", \.type, "Kind of harm. WorkLost includes an interrupted service."),
        .required("text", \.text, "What happens, for people, such as: deletes the volume data-db-2."),
        .optional("outage", \.isOutage, "Whether the target keeps no ready pod."),
        .collection("dependents", \.dependents, "Objects that are deleted with the target.", .atomicItems),
    ]
}
