import InterlockAPI
import Machines

/// The values that a group takes from AWS launch templates. There are several if the template is not certain.
struct LaunchTemplates {
    /// The values of the templates, in the versions that the group uses.
    var values: [Attribute] = []
    /// The reason why there could be other templates; nil if there are none.
    var unknownReason: String?
    /// The resources of `values`, in the same order.
    var records: [ResourceRecord] = []

    var isEmpty: Bool { values.isEmpty && unknownReason == nil }

    init() {}

    /// Finds the template that `block` refers to by `idName` or `nameName`. `path` is the place of the block in the
    /// configuration.
    init(
        _ block: Attribute, id idName: String = "id", name nameName: String = "name", at path: [String],
        of group: ResourceReading
    ) {
        if block.isMissing { return }
        let label = "the launch template"
        if let reason = block.unknownReason(label) {
            unknownReason = reason
            return
        }
        let finding = group.find(
            ResourceTypes.awsTemplates,
            named: [
                ("\(label)'s \(idName)", block.text(idName).described("\(label)'s id")),
                ("\(label)'s \(nameName)", block.text(nameName).described("\(label)'s name")),
            ], at: [path + [idName], path + [nameName]])
        unknownReason = finding.unknownReason
        // Another version of a template outside the plan could have other machines.
        if finding.records.isEmpty, let reason = finding.unknownReason,
            case .known(let version?) = block.text("version"),
            version != "$Latest", version != "$Default"
        {
            unknownReason = "\(reason) (version \(version.prefix(16)))"
        }
        let versionPath = path + ["version"]
        let isDefault =
            block["version"].isUnknown && group.inventory.configuration.isUnset(versionPath, of: group.record)
        for record in finding.records {
            add(record, version: isDefault ? .known(nil) : block.text("version"), at: versionPath, of: group)
        }
    }

    private mutating func add(
        _ template: ResourceRecord, version: Provable<String?>, at path: [String], of group: ResourceReading
    ) {
        guard let shown = template[group.side] else { return }
        var chosen = shown
        let number = VersionChoice(template, side: group.side)
        switch version {
        case .known("$Latest"?): break
        case .known(nil), .known("$Default"?):
            switch number.ofDefault {
            case .shown: break
            case .previous: chosen = template.before ?? shown
            case .another: unknownReason = "\(template.address) shows a version other than its default"
            }
        case .known(let text?):
            switch number.of(text) {
            case .shown: break
            case .previous: chosen = template.before ?? shown
            case .another:
                unknownReason = "version \(text.prefix(16)) of \(template.address) is not the one that the plan shows"
            }
        case .notKnown(let reason):
            // A version that is known only after apply is usually the template's latest one.
            let sources = group.lookup.follower.sources(
                of: group.record, at: [path], types: Set(ResourceTypes.awsTemplates))
            // A local value can come from several resources. A version of this template comes from the template itself.
            let addresses = sources.records.map(\.address)
            let isOwn =
                !sources.isOpaque
                && (sources.isThroughLocals ? addresses.contains(template.address) : addresses == [template.address])
            if !isOwn { unknownReason = "the launch template's \(reason)" }
        }
        values.append(chosen)
        records.append(template)
    }

    /// The machines of the templates' instance types or requirements; empty if they have neither.
    var machines: [Machine] {
        var machines: [Machine] = []
        for template in values {
            let requirements = template.blocks("instance_requirements")
            switch template.text("instance_type") {
            case .known(let type?):
                machines.append(Machine(instanceType: type, hardware: Cloud.aws.hardware(of: type)))
            case .notKnown(let reason): machines.append(.notKnown("the launch template's \(reason)"))
            case .known(nil):
                switch requirements {
                case .known(let blocks): machines += blocks.flatMap(InstanceRequirements.machines)
                case .notKnown(let reason): machines.append(.notKnown("the launch template's \(reason)"))
                }
            }
        }
        if let unknownReason { machines.append(.notKnown(unknownReason)) }
        return machines
    }

    /// The tags that the templates add to their instances.
    var labels: ResourceLabels {
        var labels = ResourceLabels()
        for template in values {
            switch template.blocks("tag_specifications") {
            case .notKnown(let reason): labels.addOthers(reason)
            case .known(let blocks):
                for block in blocks where [nil, "instance"].contains(block.text("resource_type").value ?? nil) {
                    labels = labels.merging(LabelReader.labels(ofNodes: block, "tags"))
                }
            }
        }
        return labels
    }

    /// Where the templates stand.
    var addresses: Set<String> { Set(records.map(\.address)) }

    /// The purchase option of the templates. The default is on demand.
    var capacityType: Provable<CapacityType> {
        let types = Set(values.map(MarketOptions.capacityType))
        if let unknownReason { return .notKnown(unknownReason) }
        guard types.count <= 1 else { return .notKnown("the launch templates use several purchase options") }
        return types.first ?? .known(.onDemand)
    }
}

/// The version of a template that the plan shows.
private struct VersionChoice {
    enum Answer {
        /// The values on this side of the plan.
        case shown
        /// The values before the plan: the template gets a new version, but the group still uses the old one.
        case previous
        case another
    }

    private let template: ResourceRecord
    private let side: Side

    init(_ template: ResourceRecord, side: Side) {
        self.template = template
        self.side = side
    }

    private var makesVersion: Bool {
        side == .after && template.operation == .update && template.before != template.after
    }
    private var isNew: Bool {
        side == .after && [.create, .replace, .replaceByForgetting].contains(template.operation)
    }
    private var latestBefore: Int? { template.before?.integer("latest_version").value ?? nil }

    func of(_ text: String) -> Answer {
        guard let number = Int(text) else { return .another }
        if isNew { return number == 1 ? .shown : .another }
        // Older plans do not contain the version.
        guard let latest = latestBefore else { return .shown }
        if makesVersion, number > latest, number - 1 == latest { return .shown }
        if number == latest { return makesVersion ? .previous : .shown }
        return .another
    }

    var ofDefault: Answer {
        if isNew { return .shown }
        guard makesVersion else {
            guard let latest = latestBefore, let standard = template.before?.integer("default_version").value ?? nil
            else {
                return .shown
            }
            return latest == standard ? .shown : .another
        }
        if template.after?.boolean("update_default_version").value == true { return .shown }
        switch template.after?.integer("default_version") {
        case .known(let number?): return of(String(number))
        case .known(nil), nil: return .previous
        case .notKnown: return .shown
        }
    }
}

extension Provable where Value == String? {
    /// The same value. A reason names the attribute.
    fileprivate func described(_ label: String) -> Provable<String?> {
        guard case .notKnown = self else { return self }
        return .notKnown("\(label) is known only after apply")
    }
}
