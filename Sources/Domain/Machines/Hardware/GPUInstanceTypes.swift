import CDataFiles
import Text

/// All known machine types with GPUs, by name in lower case.
package enum GPUInstanceTypes {
    package struct Entry: Sendable {
        /// The name in price lists: `nvidia-h200-141gb`.
        package let gpuClass: String
        /// At least 1: a part of a GPU counts as one.
        package let count: Int
        /// Whether the machine has only a part of a GPU. Its cloud then reports 0 GPUs.
        package let isPart: Bool
    }

    package static func table(of cloud: Cloud) -> [String: Entry] {
        switch cloud {
        case .aws: aws
        case .google: google
        case .azure: azure
        }
    }

    /// Whether any cloud has a machine type with GPUs of this name.
    package static func contains(_ type: String) -> Bool {
        [aws, google, azure].contains { $0[type.lowercased()] != nil }
    }

    /// Each line has a cloud, an instance type, the number of GPUs (0 for a part of one) and the GPU class.
    private static let list = String(embedded: il_gpu_instance_types())
    private static let aws = table("aws")
    private static let google = table("google")
    private static let azure = table("azure")

    private static func table(_ cloud: String) -> [String: Entry] {
        var table: [String: Entry] = [:]
        for line in list.split(separator: "\n") {
            let words = line.split(separator: " ").map(String.init)
            guard words.count == 4, words[0] == cloud, let count = Int(words[2]) else { continue }
            table[words[1]] = Entry(gpuClass: words[3], count: max(1, count), isPart: count == 0)
        }
        return table
    }
}
