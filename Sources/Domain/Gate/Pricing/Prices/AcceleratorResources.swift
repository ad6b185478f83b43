import InterlockAPI

/// The resources under which nodes offer the accelerators of a class.
public enum AcceleratorResources {
    static let nvidia = "nvidia.com/gpu"
    static let amd = "amd.com/gpu"
    static let intel = "gpu.intel.com/i915"
    static let tpu = "google.com/tpu"
    static let neuron = "aws.amazon.com/neuron"
    static let gaudi = "habana.ai/gaudi"

    /// The resources of whole accelerators.
    public static let all: [String] = [nvidia, amd, intel, tpu, neuron, gaudi]

    /// By a word in the name of the class. The first that matches counts.
    private static let vendors: [(words: Set<String>, resource: String)] = [
        (["nvidia"], nvidia), (["amd"], amd),
        (["trainium", "inferentia", "neuron"], neuron), (["gaudi", "habana"], gaudi),
        (["tpu"], tpu),
        (["a10", "a10g", "a100", "b200", "gb200", "h100", "h200", "l4", "l40s", "t4", "v100"], nvidia),
    ]

    /// The resource of a class such as `aws-trainium2`; nil if its name does not tell.
    public static func resource(ofClass name: String) -> String? {
        let words = name.split { $0 == "-" || $0 == "." }
        // The number of a generation follows the word: gaudi2.
        let stems = words.map { String($0.prefix(while: \.isLetter)) }
        return vendors.first { !$0.words.isDisjoint(with: words.map(String.init) + stems) }?.resource
    }
}

extension PriceTable {
    /// The resource under which nodes offer these accelerators: the PriceBook's, or the vendor's; nil if it is unknown.
    public func resource(ofClass gpuClass: String, instanceType: String?) -> String? {
        if let instanceType, case .success(let facts) = facts(of: instanceType), let resource = facts.resource {
            return resource
        }
        return AcceleratorResources.resource(ofClass: gpuClass)
    }

    /// The resource of each machine of a pool; nil for one that is unknown.
    public func resources(of spec: GPUNodePoolSpec) -> [String?] {
        guard case .success(let machines) = machines(of: spec) else {
            return spec.allGPUClasses.map { resource(ofClass: $0, instanceType: nil) }
        }
        return machines.map { resource(ofClass: $0.gpuClass, instanceType: $0.instanceType) }.withoutRepetition
    }
}

extension AcceleratorResources {
    static let taintKeys: [String] = [
        nvidia, amd, tpu, neuron,
        gaudi,
    ]
}
