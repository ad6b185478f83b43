/// The accelerators of one pod.
public struct Accelerators: Sendable, Hashable {
    /// The number of units in one GPU. 1,680 is divisible by every MIG slice count and by 10 and 16, so fractional GPUs
    /// are exact.
    public static let unitsPerGPU = 1_680

    /// In GPU units, by the resource under which nodes offer whole ones; nil if that may be any.
    public private(set) var units: [String?: Int] = [:]
    /// Why the pod may have more, and what to do; nil if all are known.
    public internal(set) var unknown: String?

    /// All known ones, in GPU units.
    public var total: Int { min(units.values.reduce(0, +), Self.most) }

    /// Far more than any pod has, and small enough to multiply with a number of pods.
    private static let most = 1 << 36

    var isNothing: Bool { units.isEmpty && unknown == nil }

    mutating func add(_ amount: Int, of resource: String?) {
        if amount > 0 { units[resource] = min(units[resource, default: 0] + amount, Self.most) }
    }

    /// Whole GPUs, rounded up.
    public static func gpus(inUnits units: Int) -> Int { (units + unitsPerGPU - 1) / unitsPerGPU }

    /// A resource of the pod that nodes with this resource do not have; nil if there is none, or it is not known.
    public func foreignResource(besides offered: String?) -> String? {
        foreignResource(besidesAny: [offered])
    }

    /// The same for nodes with one of several resources.
    public func foreignResource(besidesAny offered: [String?]) -> String? {
        offered.contains(nil) ? nil : units.keys.compactMap(\.self).filter { !offered.contains($0) }.min()
    }
}
