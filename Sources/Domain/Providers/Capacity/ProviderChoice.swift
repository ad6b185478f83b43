import InterlockAPI

/// The provider of a pool, by its spec.
public enum ProviderChoice: Sendable {
    case provider(any CapacityProvider)
    /// The message says why no provider can make the pool.
    case unavailable(String)

    public init(for spec: GPUNodePoolSpec) {
        let names = ProviderKind.allCases.filter(spec.provider.has)
        guard let name = names.first else {
            self = .unavailable("spec.provider names no provider; set exactly one")
            return
        }
        guard names.count == 1 else {
            let list = names.map(\.rawValue).joined(separator: " and ")
            self = .unavailable("spec.provider names \(list); set exactly one provider")
            return
        }
        guard let type = name.machineProvider else {
            self = .provider(NoProvider())
            return
        }
        self =
            type.init(spec.provider).map { .provider($0) }
            ?? .unavailable("spec.provider.\(name.rawValue) has no settings; fix it, or use another provider")
    }

    /// The provider, if it makes machines.
    public var machineProvider: (any MachineProvider)? {
        guard case .provider(let provider) = self else { return nil }
        return provider as? any MachineProvider
    }
}

extension GPUNodePoolSpec {
    /// Why this version cannot admit the spec, one sentence each.
    public var unavailableParts: [String] {
        var parts: [String] = []
        if hasMachines, allInstanceTypes.isEmpty {
            parts.append(
                "spec.instanceType is missing; set the instance type of the provider's nodes, as a PriceBook lists it"
            )
        }
        if hasMachines, countsGPUs, provider.nodePool == nil {
            parts.append("spec.sizeIn GPUs needs spec.provider.nodePool; specify the size in nodes")
        } else if hasMachines, isMixed, !isReference {
            parts.append(
                "lists of instance types, GPU classes and capacity types need spec.provider.nodePool or nodeGroup; specify one of each"
            )
        }
        let choice = ProviderChoice(for: self)
        if case .unavailable(let message) = choice { parts.append(message) }
        return parts + (choice.machineProvider?.errors(in: self) ?? [])
    }
}

extension AgentConfigSpec {
    /// Why this version cannot admit the spec, one sentence each.
    public var unavailableParts: [String] {
        guard let rollout, rollout.analysis != nil, rollout.steps.isEmpty else { return [] }
        return ["spec.rollout.analysis has no effect without spec.rollout.steps; add steps"]
    }
}
