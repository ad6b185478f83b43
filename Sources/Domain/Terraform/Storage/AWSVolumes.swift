import Machines

/// Finds out whether the volumes of EC2 instances are encrypted.
struct AWSVolumes {
    private let reading: ResourceReading

    init(_ reading: ResourceReading) {
        self.reading = reading
    }

    /// The root devices of common images.
    private static let rootDevices: Set = ["/dev/xvda", "/dev/sda1", "/dev/sda", "xvda", "sda1"]

    /// For one instance: its root volume and its additional volumes.
    func ofInstance(templates: [Attribute]) -> Provable<Bool> {
        if !templates.isEmpty, reading.stated("root_block_device").isMissing {
            return allOf(templates.map(ofTemplate))
        }
        return allOf(ofBlocks("root_block_device", needed: true) + ofBlocks("ebs_block_device", needed: false))
    }

    /// For all instances from the templates.
    func ofTemplates(_ templates: LaunchTemplates) -> Provable<Bool> {
        if let unknownReason = templates.unknownReason { return .notKnown(unknownReason) }
        guard !templates.values.isEmpty else { return undecided }
        return allOf(templates.values.map(ofTemplate))
    }

    /// The `encrypted` attribute of one volume. `block` is its block, unless it is the resource itself.
    func encrypted(_ volume: Attribute, _ block: String?) -> Provable<Bool> {
        let name = (block.map { "\($0)." } ?? "") + "encrypted"
        switch volume.boolean("encrypted") {
        case .known(let value?): return .known(value)
        case _ where isDefault: return .known(true)
        case .known(nil): return .notKnown("\(name) is not set, and the account's default is not in the plan")
        case .notKnown: return .notKnown("\(name) is known only after apply")
        }
    }

    /// The result for a volume without any setting.
    private var undecided: Provable<Bool> {
        if isDefault { return .known(true) }
        return .notKnown(
            "the image and the account's default determine whether the root volume is encrypted; set encrypted = true")
    }

    private func ofTemplate(_ template: Attribute) -> Provable<Bool> {
        // A launch configuration has the same blocks as an instance.
        if let root = template.blocks("root_block_device").value, !root.isEmpty {
            let others = template.blocks("ebs_block_device").value ?? []
            return allOf((root + others).map { encrypted($0, "block device") })
        }
        switch template.blocks("block_device_mappings") {
        case .notKnown(let reason): return .notKnown(reason)
        case .known(let mappings):
            var hasRoot = false
            var proofs: [Provable<Bool>] = []
            for mapping in mappings where mapping.text("virtual_name") == .known(nil) {
                let volume = mapping.block("ebs")
                if volume.isMissing { continue }
                proofs.append(encrypted(volume, "block_device_mappings.ebs"))
                if case .known(let device?) = mapping.text("device_name"), Self.rootDevices.contains(device) {
                    hasRoot = true
                }
            }
            return allOf(proofs + (hasRoot ? [] : [undecided]))
        }
    }

    private func ofBlocks(_ name: String, needed: Bool) -> [Provable<Bool>] {
        if reading.stated(name).isMissing { return needed ? [undecided] : [] }
        switch reading.values.blocks(name) {
        case .notKnown(let reason): return [.notKnown(reason)]
        case .known(let blocks) where blocks.isEmpty: return needed ? [undecided] : []
        case .known(let blocks): return blocks.map { encrypted($0, name) }
        }
    }

    /// False if one volume is certainly not encrypted; otherwise unknown if one volume is unknown.
    private func allOf(_ proofs: [Provable<Bool>]) -> Provable<Bool> {
        if proofs.contains(.known(false)) { return .known(false) }
        return proofs.first { $0.reason != nil } ?? .known(true)
    }

    /// Whether the account encrypts new volumes in this region by default, both before and after the plan.
    private var isDefault: Bool {
        let configuration = reading.inventory.configuration
        guard let provider = configuration.providerKey(of: reading.record) else { return false }
        return reading.inventory.records(ofType: "aws_ebs_encryption_by_default").prefix(64).contains { record in
            guard configuration.providerKey(of: record) == provider, let before = record.before,
                let after = record.after,
                before["region"] == after["region"],
                before["region"].isMissing
                    || before["region"].value == reading.values["region"].value
            else { return false }
            return isOn(before) && isOn(after)
        }
    }

    private func isOn(_ values: Attribute) -> Bool {
        // According to the provider, the default is true.
        switch values.boolean("enabled") {
        case .known(let isEnabled): isEnabled ?? true
        case .notKnown: false
        }
    }
}
