import JSON
import KubeCore

/// The provider kinds that a cluster serves, from its CustomResourceDefinitions.
public struct ProviderCapabilities: Sendable, Hashable {
    /// The kinds of all providers.
    public static let kinds: [ResourceKind] = MachineProviders.all.flatMap {
        $0.targetKinds + [$0.machineKind].compactMap(\.self)
    }

    private struct Definition: Sendable, Hashable {
        /// The version that Interlock uses.
        var version: String
        var servedVersions: [String]
        var isEstablished: Bool
        var isBeingDeleted: Bool
        var hasSpecReplicas: Bool
    }

    private var definitions: [String: Definition] = [:]

    /// A cluster without any provider.
    public init() {}

    /// - Parameter definitions: CustomResourceDefinitions. Those of other kinds are ignored.
    public init(definitions: [JSONValue]) {
        for definition in definitions {
            guard let name = definition[path: "metadata", "name"]?.stringValue,
                let kind = Self.kinds.first(where: { $0.qualifiedPlural == name })
            else { continue }
            self.definitions[name] = Self.read(definition, of: kind)
        }
    }

    private static func read(_ definition: JSONValue, of kind: ResourceKind) -> Definition {
        let served = (definition[path: "spec", "versions"]?.arrayValue ?? []).filter {
            $0["served"]?.boolValue == true
        }
        let used = MachineProviders.provider(ofTargets: kind)?.version(of: kind, servedBy: definition) ?? kind.version
        let version = served.first { $0["name"]?.stringValue == used }
        let spec = version?[path: "schema", "openAPIV3Schema", "properties", "spec"]
        return Definition(
            version: used, servedVersions: served.compactMap { $0["name"]?.stringValue },
            isEstablished: definition.isTrue(condition: "Established"),
            isBeingDeleted: definition[path: "metadata", "deletionTimestamp"] != nil,
            hasSpecReplicas: spec?[path: "properties", "replicas"] != nil)
    }

    /// Whether the API server serves the kind in the version that Interlock uses.
    public func serves(_ kind: ResourceKind) -> Bool {
        guard let definition = definitions[kind.qualifiedPlural] else { return false }
        return definition.isEstablished && !definition.isBeingDeleted
            && definition.servedVersions.contains(definition.version)
    }

    /// The kind in the version that Interlock uses in this cluster.
    public func served(_ kind: ResourceKind) -> ResourceKind {
        ResourceKind(
            group: kind.group, version: definitions[kind.qualifiedPlural]?.version ?? kind.version, kind: kind.kind,
            plural: kind.plural, isNamespaced: kind.isNamespaced)
    }

    /// The target in that version, for requests.
    public func served(_ target: ResourceReference) -> ResourceReference {
        ResourceReference(kind: served(target.kind), key: target.key)
    }

    /// Whether the schema of the kind contains `spec.replicas`.
    func hasSpecReplicas(_ kind: ResourceKind) -> Bool {
        serves(kind) && definitions[kind.qualifiedPlural]?.hasSpecReplicas == true
    }

    /// Why Interlock cannot use the kind; nil if it can.
    public func error(using kind: ResourceKind) -> ProvisioningError? {
        if serves(kind) { return nil }
        let name = "\(kind.kind) (\(kind.apiVersion))"
        guard let definition = definitions[kind.qualifiedPlural] else {
            return ProvisioningError(
                .providerMissing, "the cluster has no \(name); install the provider, or use another spec.provider")
        }
        guard definition.isEstablished, !definition.isBeingDeleted else {
            let state = definition.isBeingDeleted ? "is being deleted" : "is not established"
            return ProvisioningError(
                .providerMissing,
                "the cluster does not serve \(name): its CRD \(state); install the provider, or use another spec.provider"
            )
        }
        let others = definition.servedVersions.joined(separator: ", ")
        return ProvisioningError(
            .providerMissing,
            "the cluster serves \(kind.qualifiedPlural) only as \(others.isEmpty ? "no version" : others), but Interlock needs \(name); update the provider"
        )
    }

    /// Why objects of the kind may exist that Interlock cannot read: the cluster has the kind, but does not serve the
    /// version that Interlock uses. Nil if the kind is served, and if the cluster does not have it.
    public func errorHidingObjects(of kind: ResourceKind) -> ProvisioningError? {
        definitions[kind.qualifiedPlural] == nil ? nil : error(using: kind)
    }
}
