import InterlockAPI

/// The names of GPU classes. A GPU that is sold with one size of memory has a name with that size and one without.
public enum GPUClassNames {
    /// Each list has the names of one class, first the one that price lists use.
    public static let known: [[String]] = [
        ["nvidia-h200-141gb", "nvidia-h200"], ["nvidia-l40s-48gb", "nvidia-l40s"], ["nvidia-l4-24gb", "nvidia-l4"],
        ["nvidia-a10g-24gb", "nvidia-a10g"], ["nvidia-a10", "nvidia-a10-24gb"], ["nvidia-t4", "nvidia-t4-16gb"],
        ["nvidia-t4g", "nvidia-t4g-16gb"], ["nvidia-b200", "nvidia-b200-180gb", "nvidia-b200-192gb"],
        ["nvidia-rtx-pro-6000", "nvidia-rtx-pro-6000-96gb"], ["nvidia-rtx-pro-4500", "nvidia-rtx-pro-4500-32gb"],
        ["nvidia-p100", "nvidia-p100-16gb"], ["nvidia-p40", "nvidia-p40-24gb"], ["nvidia-p4", "nvidia-p4-8gb"],
        ["nvidia-m60", "nvidia-m60-8gb"], ["nvidia-k80", "nvidia-k80-12gb"], ["amd-mi300x", "amd-mi300x-192gb"],
    ]

    private static let sets: [String: [String]] = Dictionary(
        known.flatMap { names in names.map { ($0, names) } }, uniquingKeysWith: { first, _ in first })

    /// Every name of the class, `name` first.
    public static func all(of name: String) -> [String] {
        guard let names = sets[name] else { return [name] }
        return names.first == name ? names : [name] + names.filter { $0 != name }
    }

    /// Whether both are names of one class.
    public static func areSame(_ one: String, _ other: String) -> Bool {
        one == other || sets[one]?.contains(other) == true
    }

    /// Whether a label of nodes, such as `NVIDIA-A100-SXM4-40GB` or `h100`, may name this class.
    public static func isClass(_ name: String, ofModel label: String) -> Bool {
        func words(_ text: String) -> Set<Substring> { Set(text.lowercased().split { !$0.isLetter && !$0.isNumber }) }
        func memory(_ words: Set<Substring>) -> Set<Substring> { words.filter { $0.hasSuffix("gb") } }
        let own = words(name).subtracting(["nvidia", "amd", "aws", "google", "intel", "tesla"])
        let labelled = words(label)
        let model = own.subtracting(memory(own))
        return !model.isEmpty && model.isSubset(of: labelled)
            && (memory(own).isEmpty || memory(labelled).isEmpty || memory(own) == memory(labelled))
    }
}
