/// The accelerators of one pod.
public struct Accelerators: Sendable, Hashable {
    /// The number of units in one GPU. 1,680 is divisible by every MIG slice count and by 10 and 16, so fractional GPUs
    /// are exact.
    public static let partsPerGPU = 1_680

    /// In parts of a GPU, by the resource under which nodes offer whole ones; nil if that may be any.
    public private(set) var parts: [String?: Int] = [:]
    /// Why the pod may have more, and what to do; nil if all are known.
    public internal(set) var unknown: String?

    /// All known ones, in parts of a GPU.
    public var total: Int { min(parts.values.reduce(0, +), Self.most) }

    /// Far more than any pod has, and small enough to multiply with a number of pods.
    private static let most = 1 << 36

    var isNothing: Bool { parts.isEmpty && unknown == nil }

    mutating func add(_ amount: Int, of resource: String?) {
        if amount > 0 { parts[resource] = min(parts[resource, default: 0] + amount, Self.most) }
    }

    /// Whole GPUs, rounded up.
    public static func gpus(inParts parts: Int) -> Int { (parts + partsPerGPU - 1) / partsPerGPU }

    /// A resource of the pod that nodes with this resource do not have; nil if there is none, or it is not known.
    public func foreignResource(besides offered: String?) -> String? {
        foreignResource(besidesAny: [offered])
    }

    /// The same for nodes with one of several resources.
    public func foreignResource(besidesAny offered: [String?]) -> String? {
        offered.contains(nil) ? nil : parts.keys.compactMap(\.self).filter { !offered.contains($0) }.min()
    }
}
