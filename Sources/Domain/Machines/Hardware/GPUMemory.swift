/// The memory of one GPU as EC2 reports it, which can be less than the name of its class says.
enum GPUMemory {
    /// Nil if it is not known.
    ///
    /// - Parameter type: in lower case.
    static func mebibytes(of type: String, gpuClass: String) -> Int? { ofFractions[type] ?? ofClasses[gpuClass] }

    private static let ofFractions: [String: Int] = [
        "g6f.large": 2861, "g6f.xlarge": 2861, "g6f.2xlarge": 5722, "g6f.4xlarge": 11444, "gr6f.4xlarge": 11444,
    ]
    private static let ofClasses: [String: Int] = [
        "amd-radeon-pro-v520": 8192, "habana-gaudi": 32768, "nvidia-a100-40gb": 40960, "nvidia-a100-80gb": 81920,
        "nvidia-a10g-24gb": 22888, "nvidia-b200": 183_359, "nvidia-b300": 275_040, "nvidia-gb200": 189_440,
        "nvidia-h100-80gb": 81920, "nvidia-h200-141gb": 144_384, "nvidia-k520": 4096, "nvidia-k80": 12288,
        "nvidia-l4-24gb": 22888, "nvidia-l40s-48gb": 45776, "nvidia-m60": 8192, "nvidia-rtx-pro-4500": 32768,
        "nvidia-rtx-pro-6000": 98304, "nvidia-t4": 16384, "nvidia-t4g": 16384, "nvidia-v100-16gb": 16384,
        "nvidia-v100-32gb": 32768,
    ]
}
