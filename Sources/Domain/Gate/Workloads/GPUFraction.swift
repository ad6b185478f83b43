import JSON

/// A part of a GPU that a pod requests from the KAI Scheduler or Run:ai. The request is in annotations, and the pod's
/// containers request no GPU.
struct GPUFraction: Sendable, Hashable {
    /// Of each device. A request for memory, or one that cannot be read, may take all of it.
    private var unitsPerDevice: Int = Accelerators.unitsPerGPU
    private var memoryMiB: Int?
    private var devices: Int = 1

    fileprivate static let keys: [String] = ["gpu-fraction", "gpu-memory", "gpu-fraction-num-devices"]

    /// Nil if the annotations request nothing.
    init?(annotations: JSONValue) {
        func text(_ key: String) -> String? { annotations[key].map { $0.stringValue ?? $0.text() } }
        if let portion = text("gpu-fraction") {
            if let number = Double(portion), number > 0, number < 1 {
                unitsPerDevice = max(1, Int((number * Double(Accelerators.unitsPerGPU)).rounded()))
            }
        } else if let memory = text("gpu-memory") {
            memoryMiB = Int(memory).flatMap { (1...1 << 30).contains($0) ? $0 : nil }
        } else {
            return nil
        }
        devices = annotations["gpu-fraction-num-devices"].map { max(1, PodDevices.amount($0, most: 1 << 10)) } ?? 1
    }

    /// In the units of `Accelerators.unitsPerGPU`.
    ///
    /// - Parameter capacity: the memory of one GPU in MiB; nil if it is not known.
    func units(onGPUOf capacity: Int?) -> Int {
        guard let memoryMiB, let capacity, memoryMiB < capacity else { return unitsPerDevice * devices }
        return max(1, memoryMiB * Accelerators.unitsPerGPU / capacity) * devices
    }
}

extension PodDevices {
    /// The scheduler holds each shared GPU with a pod of its own in these namespaces. Counting that pod beside the pods
    /// that use the GPU would count the GPU twice.
    package static let reservationNamespaces: Set<String> = ["kai-resource-reservation", "runai-reservation"]

    /// The annotations of a Pod that request devices; nil if it has none.
    package static func annotations(of pod: PackedJSON) -> JSONValue? {
        var found = JSONObject()
        for key in GPUFraction.keys {
            found[key] = pod.string(at: "metadata", "annotations", key).map(JSONValue.string)
        }
        return found.isEmpty ? nil : .object(found)
    }
}
