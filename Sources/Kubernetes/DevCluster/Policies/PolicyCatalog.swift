import JSON
import KubeCore

/// The policies in force. They are compiled when they change, not for each write.
struct PolicyCatalog: Sendable {
    private(set) var validating = PolicySet()
    private(set) var mutating = PolicySet()
    /// By the name of their configuration.
    private(set) var webhooks: [String: [ValidatingWebhook]] = [:]

    /// Policies of one kind with their bindings, sorted by name.
    struct PolicySet: Sendable {
        private(set) var programs: [String: PolicyProgram] = [:]
        private var bindings: [String: PolicyBinding] = [:]
        /// Policies with at least one binding.
        private(set) var active: [(program: PolicyProgram, bindings: [PolicyBinding])] = []

        mutating func setProgram(_ program: PolicyProgram?, named name: String) {
            programs[name] = program
            arrange()
        }

        mutating func setBinding(_ binding: PolicyBinding?, named name: String) {
            bindings[name] = binding
            arrange()
        }

        private mutating func arrange() {
            let byPolicy = Dictionary(grouping: bindings.values, by: \.policyName)
            active = programs.values.sorted { $0.name < $1.name }.compactMap { program in
                byPolicy[program.name].map { (program, $0.sorted { $0.name < $1.name }) }
            }
        }
    }

    /// Updates the catalog after a change of an object. Other kinds are ignored.
    mutating func observe(_ collection: CollectionID, _ name: String, _ object: StoredObject?) {
        guard collection.group == PolicyKind.group else { return }
        switch collection {
        case PolicyKind.validating: Self.setProgram(object, name, in: &validating)
        case PolicyKind.mutating: Self.setProgram(object, name, in: &mutating)
        case PolicyKind.validatingBinding:
            validating.setBinding(object.map { PolicyBinding($0.json) }, named: name)
        case PolicyKind.mutatingBinding:
            mutating.setBinding(object.map { PolicyBinding($0.json) }, named: name)
        case CollectionID(PolicyKind.group, "validatingwebhookconfigurations"):
            webhooks[name] = object?.json["webhooks"]?.arrayValue?.map(ValidatingWebhook.init)
        default: return
        }
    }

    private static func setProgram(_ object: StoredObject?, _ name: String, in set: inout PolicySet) {
        guard let policy = object?.json else { return set.setProgram(nil, named: name) }
        // Only changes of the spec change the generation, and only they need a new compilation.
        let generation = policy.metadata("generation")?.integerValue
        if let known = set.programs[name], known.generation == generation, known.uid == object?.uid { return }
        set.setProgram(PolicyProgram(policy), named: name)
    }
}
