/// A GPU shape of Oracle Cloud, whose name has the model and the number of its GPUs: `BM.GPU.H100.8`.
struct OracleShape {
    let model: String
    let gpus: Int

    /// For the names that omit the model, or the memory of a model that has several sizes.
    private static let models: [String: String] = [
        "GPU2": "P100", "GPU3": "V100-16GB", "GPU4": "A100-40GB", "B4": "A100-40GB", "A100-v2": "A100-80GB",
        "H100": "H100-80GB",
    ]

    init?(_ name: String) {
        let parts: [String] = name.split(separator: ".").map(String.init)
        guard (3...4).contains(parts.count), ["BM", "VM"].contains(parts[0]), parts[1].hasPrefix("GPU"),
            let count = Int(parts[parts.count - 1]), (1...64).contains(count)
        else { return nil }
        let series: String = parts[parts.count - 2]
        model = Self.models[series] ?? series
        gpus = count
    }
}
