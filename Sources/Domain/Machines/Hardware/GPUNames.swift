import CDataFiles
import Text

/// The names that clouds use for a GPU class.
package struct GPUNames: Sendable {
    package let gpuClass: String
    /// The name in EC2's requirements, and in Karpenter's node labels.
    package let model: String
    /// Google's accelerator types.
    package let accelerators: [String]

    package static let all: [GPUNames] = list.split(separator: "\n").map { line in
        let words = line.split(separator: " ").map(String.init)
        return GPUNames(gpuClass: words[0], model: words[1], accelerators: Array(words.dropFirst(2)))
    }

    package static subscript(gpuClass: String) -> GPUNames? { all.first { $0.gpuClass == gpuClass } }

    /// The classes of a model name without the memory size.
    package static func classes(ofModel model: String) -> [String] { all.filter { $0.model == model }.map(\.gpuClass) }

    package static func gpuClass(ofAccelerator type: String) -> String? {
        all.first { $0.accelerators.contains(type) }?.gpuClass
    }

    /// Each line has a GPU class, its model and its accelerator types.
    /// `Scripts/generate/gpu-instance-types` reads this list, too.
    private static let list = String(embedded: il_gpu_names())
}
