import Gate

/// Says what extended resources and drivers are, as the gate counts them. It remembers its answers.
struct DeviceNames {
    enum Meaning: Hashable {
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

    init(table: PriceTable) {
        self.table = table
    }

    mutating func meaning(of name: String, on gpuClass: String?) -> Meaning {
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

    private static let words: Set<Substring> = [
        "gpu", "npu", "tpu", "ipu", "mlu", "dcu", "gcu", "xpu", "ascend", "qaic", "aiu", "tenstorrent", "furiosa",
        "rebellions",
    ]
    private static let properties: [String] = ["mem", "core", "ratio", "percent", "share", "vgpu"]

    /// For the vendors that the gate does not know: `huawei.com/Ascend910`, `cambricon.com/mlu`. A wrong guess decides
    /// nothing here, and a missed node would hide its cost.
    private static func soundsLikeAccelerator(_ name: String) -> Bool {
        let name = name.lowercased()
        let last = name.split(separator: "/").last ?? ""
        return !words.isDisjoint(with: name.split { !$0.isLetter }) && !properties.contains { last.contains($0) }
    }
}
