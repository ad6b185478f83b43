import CDataFiles
import Text

/// The CPUs and memory of a machine type with GPUs.
package struct InstanceCapacity: Sendable {
    package let cpus: Int
    package let memoryGiB: Int

    /// By instance type. Each line of the file has an instance type, its CPUs and its memory in GiB.
    package static let builtIn: [String: InstanceCapacity] = {
        var sizes: [String: InstanceCapacity] = [:]
        for line in String(embedded: il_machine_sizes()).split(separator: "\n") {
            let words = line.split(separator: " ")
            guard words.count == 3, let cpus = Int(words[1]), let memory = Int(words[2]) else { continue }
            sizes[String(words[0])] = InstanceCapacity(cpus: cpus, memoryGiB: memory)
        }
        return sizes
    }()
}
