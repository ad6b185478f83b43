import KubeCore

/// A harm that a change would do in the cluster as it is now.
package struct PlannedEffect: SchemaObject {
    package enum Kind: String, SchemaEnum {
        case dataLost = "DataLost"
        case workLost = "WorkLost"
        case accessGained = "AccessGained"
        case unknown = "Unknown"
    }

    /// Something other than the target that keeps no ready pod. The terms of a plan contain these names.
    package enum OtherOutage: String, SchemaEnum {
        case budget = "BudgetOutage"
        case service = "ServiceOutage"
        case route = "RouteOutage"
    }

    package var type: Kind = .unknown
    package var text: String = ""
    package var isOutage: Bool?
    package var otherOutage: OtherOutage?
    package var dependents: [String] = []
    package var affected: [String] = []
    package var remainingPods: Int?

    package init() {}

    package init(_ type: Kind, _ text: String) { (self.type, self.text) = (type, text) }

    package static let fields: [Field<Self>] = [
        .required("type", \.type, "Kind of harm. WorkLost includes an interrupted service."),
        .required("text", \.text, "What happens, for people, such as: deletes the volume data-db-2."),
        .optional("outage", \.isOutage, "Whether the target keeps no ready pod."),
        .optional("otherOutage", \.otherOutage, "Whether a disruption budget, Service or route keeps no ready pod."),
        .collection("dependents", \.dependents, "Objects that are deleted with the target.", .atomicItems),
        .collection("affected", \.affected, "Other objects that it harms.", .atomicItems),
        .optional("remainingPods", \.remainingPods, "Ready pods that the affected disruption budget keeps."),
    ]
}
