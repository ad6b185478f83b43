import Text

/// The objects that a command has read and not used, with the reason for each.
struct SkippedObjects {
    enum Reason: Hashable {
        /// Such as the values of a chart.
        case notAnObject
        case notGoverned
        case kindNotNamed
        case namespaceNotCovered(String)
        case targetOfTask
        case unchanged
        case onlyForPolicies
        /// Policies in the files of `plan`, beside objects that the cluster's policies decide.
        case policyBesideChanges
        /// Other objects in the files of a `plan` of policies.
        case besidePolicies
        case hookNotRun(HelmOperation)

        fileprivate var words: String {
            switch self {
            case .notAnObject: "they are not objects of a cluster"
            case .notGoverned: "Interlock does not govern them"
            case .kindNotNamed: "no policy names their kind"
            case .namespaceNotCovered(let name): "no policy that names their kind covers namespace \(name)"
            case .targetOfTask: "a task in the files changes them, so they count as existing"
            case .unchanged: "they are unchanged from the base"
            case .onlyForPolicies: "the files of --policy only describe what exists"
            case .policyBesideChanges:
                "the cluster's policies decide (plan policies separately, or use check to evaluate objects against them)"
            case .besidePolicies: "this is a plan of the policies in the files"
            case .hookNotRun(.upgrade): "helm upgrade does not run these hooks"
            case .hookNotRun(.install): "helm install does not run these hooks (for an upgrade, add --previous)"
            }
        }
    }

    private struct Group: Hashable {
        let source: String
        let reason: Reason
    }

    private var order: [Group] = []
    private var names: [Group: [String]] = [:]

    mutating func add(_ object: ManifestObject, because reason: Reason) {
        let group = Group(source: object.source.name, reason: reason)
        if names[group] == nil { order.append(group) }
        // A chart can have hooks and ordinary objects of one kind.
        let name: String = if case .hookNotRun = reason { "\(object.kind) \(object.name)" } else { object.kind }
        names[group, default: []].append(name)
    }

    /// One for each file and reason.
    var notes: [CheckFinding] {
        order.map { group in
            let all: [String] = names[group] ?? []
            let listed: String = Set(all).subtracting([""]).sorted().joined(separator: ", ")
            let sentence: String = "\(NumberText.count(all.count, "object")) skipped because \(group.reason.words)"
            return CheckFinding(
                level: .note, rule: "manifest/passed-over",
                message: listed.isEmpty ? sentence : "\(sentence): \(listed)",
                place: SourcePlace(source: group.source))
        }
    }
}
