/// Says what extended resources and drivers are, as the gate counts them. It remembers its answers.
package struct DeviceNames {
    package enum Meaning: Hashable {
        /// One unit is this many parts of a GPU. Nodes offer whole ones under `resource`.
        case accelerator(parts: Int, resource: String)
        /// A network card, for example.
        case other
        case unknown
    }

    private struct Key: Hashable {
        var name: String
        var gpuClass: String?
    }

    let table: PriceTable
    private var meanings: [Key: Meaning] = [:]

    package init(table: PriceTable) {
        self.table = table
    }

    package mutating func meaning(of name: String, on gpuClass: String?) -> Meaning {
        let key = Key(name: name, gpuClass: gpuClass)
        if let known = meanings[key] { return known }
        func count(_ amount: Int) -> Accelerators {
            PodDevices(resources: [name: amount]).accelerators(claims: [:], prices: table, gpuClass: gpuClass)
        }
        let one = count(1)
        let meaning: Meaning =
            if one.unknown != nil {
                Self.soundsLikeAccelerator(name)
                    ? .accelerator(parts: Accelerators.unitsPerGPU, resource: name) : .unknown
            } else if count(2).total > one.total {
                .accelerator(parts: one.total, resource: one.units.keys.compactMap(\.self).first ?? name)
            } else {
                // Memory or cores of a GPU say nothing about the number of GPUs.
                .other
            }
        meanings[key] = meaning
        return meaning
    }

    /// The parts of a physical GPU that one unit of a resource takes on a node; zero if it is no accelerator.
    package mutating func parts(of name: String, on hardware: NodeHardware?) -> Double {
        if let parts = hardware?.partsPerUnit[name] { return parts }
        guard case .accelerator(let parts, _) = meaning(of: name, on: hardware?.gpuClass) else { return 0 }
        return Double(parts)
    }

    /// The same for all that a pod requests, without its claims.
    package mutating func parts(of devices: PodDevices, on hardware: NodeHardware?) -> Double {
        var sum = Double(devices.fraction?.units(onGPUOf: hardware?.memoryMiB) ?? 0)
        for (name, amount) in devices.resources.sorted(by: { $0.key < $1.key }) {
            sum += Double(amount) * parts(of: name, on: hardware)
        }
        guard sum == 0 else { return sum }
        // A pod that names only the memory or the cores of an accelerator gets one.
        let implied = PodDevices(resources: devices.resources).accelerators(claims: [:], prices: table, gpuClass: nil)
        for resource in implied.units.keys.compactMap(\.self).sorted() { sum += parts(of: resource, on: hardware) }
        return sum
    }

    private static let words: Set<Substring> = [
        "gpu", "npu", "tpu", "ipu", "mlu", "dcu", "gcu", "xpu", "ascend", "qaic", "aiu", "tenstorrent", "furiosa",
        "rebellions",
    ]
    private static let properties: [String] = ["mem", "core", "ratio", "percent", "share", "vgpu"]

    /// For the vendors that the gate does not know: `huawei.com/Ascend910`, `cambricon.com/mlu`. A missed node would
    /// hide its cost, and a wrong guess has no price.
    private static func soundsLikeAccelerator(_ name: String) -> Bool {
        let name = name.lowercased()
        let last = name.split(separator: "/").last ?? ""
        return !words.isDisjoint(with: name.split { !$0.isLetter }) && !properties.contains { last.contains($0) }
    }
}
