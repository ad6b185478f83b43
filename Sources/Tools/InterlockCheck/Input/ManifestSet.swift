import DevCluster
import Gate
import InterlockAPI
import JSON
import KubeCore

/// The objects of a check, with all errors of the input.
package struct ManifestSet {
    /// An object to check.
    package struct Subject: Sendable {
        package enum Content: Sendable {
            case task(AgentTask)
            case pool(GPUNodePool)
            case agent(AgentConfig)
        }

        package var content: Content
        var object: ManifestObject
        /// With the defaults of its schema.
        var json: JSONValue
        package var key: ObjectKey
        var kind: String
    }

    /// Why the user gave a file.
    package enum Purpose {
        /// To check its objects. Its policies, prices and namespaces apply, too.
        case subjects
        /// Only for its policies, prices and namespaces.
        case policies
    }

    package private(set) var subjects: [Subject] = []
    private(set) var nodePools: [NodePoolManifest] = []
    /// The Nodes and the NodePools of Karpenter in all files, for the estimates of workloads.
    private(set) var machines: (nodes: [ClusterNode], nodePools: [JSONValue]) = ([], [])
    package private(set) var policies: [CompiledPolicy] = []
    package private(set) var books: [PriceBook] = []
    /// Objects of other kinds by namespace, such as the Deployment that a task changes.
    private(set) var others: [String: [JSONValue]] = [:]
    /// Those of them that the user gave to have them checked.
    package private(set) var candidates: [(object: ManifestObject, namespace: String)] = []
    /// The same, with those that have no name.
    private(set) var foreign: [(object: ManifestObject, namespace: String)] = []
    /// The entries of `others` that the files of `--policy` only describe, with their key there.
    private var described: [(value: JSONValue, namespace: String, key: String)] = []
    /// The kustomization files among those to check. Interlock does not apply them.
    private(set) var kustomizations: [SourceText] = []
    /// The titles of the subjects that the base already has. Such a task is not checked, so its targets must be.
    var settled: Set<String> = []
    /// The objects that are skipped whatever the policies are.
    private(set) var skipped: SkippedObjects = SkippedObjects()
    /// Labels by the namespace's name.
    package var namespaces: [String: [String: String]] = [:]
    package private(set) var findings: [CheckFinding] = []
    /// Whether the user gave files only for their policies.
    private(set) var wasGivenPolicies = false
    /// The policies and PriceBooks of `--policy` that no checked file has defined yet.
    private var givenRules: Set<String> = []
    /// Those that a checked file defines differently.
    private(set) var redefinedRules: Set<String> = []
    private var generatedNames: [String: Int] = [:]
    private var seen: [String: SourcePlace] = [:]
    /// The places in `subjects`, by title.
    private var subjectIndex: [String: Int] = [:]
    private let defaultNamespace: String

    package static let schemas = ManifestSchemas(definitions: CustomResourceDefinition.all)

    package init(defaultNamespace: String) {
        self.defaultNamespace = defaultNamespace
    }

    func subject(ofKind kind: String, _ key: ObjectKey) -> Subject? {
        subjectIndex["\(kind) \(key)"].map { subjects[$0] }
    }

    /// Drops what the files of `--policy` say about objects that are checked or that the base has. Such an earlier copy
    /// would hide a change or a deletion.
    func withoutEarlierCopies(base: ManifestSet?) -> ManifestSet {
        let titles: Set<String> = Set(
            (candidates + (base?.candidates ?? [])).map {
                WorkloadManifest.title(of: $0.object.value, in: $0.namespace)
            })
        var set: ManifestSet = self
        for copy in described where titles.contains(WorkloadManifest.title(of: copy.value, in: copy.namespace)) {
            if let index = set.others[copy.key]?.firstIndex(of: copy.value) { set.others[copy.key]?.remove(at: index) }
        }
        set.described = []
        return set
    }

    /// Turns Audit and Warn into Enforce.
    mutating func enforcePolicies() {
        policies = policies.map { policy in
            guard var spec = policy.spec else { return policy }
            spec.enforcement = .enforce
            return PolicySet.compile(GuardPolicy(metadata: ObjectMeta(name: policy.name), spec: spec))
        }
    }

    package mutating func add(_ texts: [SourceText], for purpose: Purpose) {
        if purpose == .policies, !texts.isEmpty { wasGivenPolicies = true }
        if purpose == .subjects { kustomizations += texts.filter(\.isKustomization) }
        for text in texts { add(text, for: purpose) }
    }

    private mutating func add(_ text: SourceText, for purpose: Purpose) {
        let file: ManifestFile
        do throws(CheckFinding) { file = try ManifestFile(text) } catch { return findings.append(error) }
        if let emptiness = file.emptiness { findings.append(emptiness) }
        for object in file.objects {
            switch (object.apiVersion, object.kind) {
            case ("v1", "Node"): machines.nodes.append(ClusterNode(PackedJSON(object.value)))
            case ("karpenter.sh/v1", "NodePool"): machines.nodePools.append(object.value)
            default: break
            }
            if let manifest = NodePoolManifest(object) {
                if purpose == .subjects { nodePools.append(manifest) }
            } else if add(object, for: purpose) {
                addOther(object, for: purpose)
                let identity = ObjectIdentity(object.value)
                // Folders with policies often contain tasks and pools, too.
                let isOwn = [AgentTask.kind, GPUNodePool.kind, AgentConfig.kind].contains { $0.kind == object.kind }
                if identity == .none {
                    skipped.add(object, because: .notAnObject)
                } else if purpose == .policies, !isOwn {
                    skipped.add(object, because: .onlyForPolicies)
                }
            }
        }
    }

    /// Adds an object of another kind than Interlock's own.
    mutating func addOther(_ object: ManifestObject, for purpose: Purpose) {
        var object = object
        // The API server would drop both, and a status could declare a workload finished.
        object.value = object.value.withoutNulls
        if purpose == .subjects { object.value["status"] = nil }
        let namespace: String = object.namespace ?? defaultNamespace
        if let prefix = object.value[path: "metadata", "generateName"]?.stringValue,
            object.value[path: "metadata", "name"] == nil
        {
            // Numbered, so that each counts, and finds its counterpart in the base.
            let key = "\(object.kind) \(namespace)/\(prefix)"
            generatedNames[key, default: 0] += 1
            object.value["metadata"]?["name"] = .string("\(prefix)\(generatedNames[key, default: 0])")
        }
        // Files do not say which kinds have no namespace, but the names of those that workloads refer to do.
        let key: String = object.kind.hasPrefix("Cluster") ? "" : namespace
        others[key, default: []].append(object.value)
        guard purpose == .subjects else { return described.append((object.value, namespace, key)) }
        if !object.name.isEmpty { candidates.append((object, namespace)) }
        if ObjectIdentity(object.value) != .none { foreign.append((object, namespace)) }
    }

    /// - Returns: whether the object is of another kind, and so was not added.
    mutating func add(_ object: ManifestObject, for purpose: Purpose) -> Bool {
        if let fault = object.identityFault {
            findings.append(fault)
            return false
        }
        switch ObjectIdentity(object.value) {
        case .interlock: break
        case .namespace:
            addNamespace(object)
            return false
        default: return true
        }
        guard let reading = Self.schemas.readExplaining(object.value) else {
            report(
                .invalid, "manifest/kind",
                """
                \(object.apiVersion) \(object.kind) is not known; use a kind of \
                \(InterlockGroup.name)/\(InterlockGroup.version)
                """, at: object.place(of: "kind"))
            return false
        }
        guard isSound(object, reading) else { return false }
        do throws(DecodingFailure) {
            return try sort(object, reading.object, for: purpose)
        } catch {
            report(.invalid, "manifest/field", "\(error)", at: object.place(of: error.field))
            return false
        }
    }

    /// Reports every reason why the API server would reject the object.
    private mutating func isSound(_ object: ManifestObject, _ reading: ManifestSchemas.Reading) -> Bool {
        guard !object.name.isEmpty else {
            findings.append(object.missingName)
            return false
        }
        let title = "\(object.kind) \(object.name)"
        for error in reading.faults {
            let field = error.field == "<nil>" ? "" : error.field
            report(
                .invalid, "manifest/field", field.isEmpty ? error.message : "\(field): \(error.message)",
                at: error.isUnknownField ? object.keyPlace(of: field) : object.place(of: field), about: title)
        }
        return hasSoundMetadata(object) && reading.faults.isEmpty
    }

    private mutating func hasSoundMetadata(_ object: ManifestObject) -> Bool {
        let errors = MetadataErrors.find(
            in: object.value, nameFormat: object.kind == "Namespace" ? "dns1123Label" : "dns1123Subdomain")
        for error in errors {
            report(
                .invalid, "manifest/field", "\(error.field): \(error.message)", at: object.place(of: error.field),
                about: "\(object.kind) \(object.name)")
        }
        return errors.isEmpty
    }

    private mutating func addNamespace(_ object: ManifestObject) {
        guard hasSoundMetadata(object) else { return }
        do throws(DecodingFailure) {
            let metadata = try ObjectMeta(json: object.value["metadata"] ?? [:])
            // The API server adds this label to every namespace.
            namespaces[metadata.name] = metadata.labels.merging(["kubernetes.io/metadata.name": metadata.name]) {
                first, _ in first
            }
        } catch {
            report(.invalid, "manifest/field", "\(error.inside("metadata"))", at: object.place)
        }
    }

    private mutating func sort(
        _ object: ManifestObject, _ json: JSONValue, for purpose: Purpose
    ) throws(DecodingFailure) -> Bool {
        switch object.kind {
        case GuardPolicy.kind.kind:
            let policy = try GuardPolicy(json: json)
            // A repository that deploys its policies has them both under --policy and among the files to check.
            if policies.contains(where: { $0.name == policy.metadata.name && $0.spec == policy.spec }) { return false }
            let compiled: CompiledPolicy = compile(policy, object)
            if isFirstRule(object, for: purpose) { policies.append(compiled) }
        case PriceBook.kind.kind:
            let book = try PriceBook(json: json)
            if books.contains(where: { $0.metadata.name == book.metadata.name && $0.spec == book.spec }) {
                return false
            }
            if isFirstRule(object, for: purpose) { books.append(book) }
        case AgentTask.kind.kind where purpose == .subjects:
            try addSubject(object, json) { (json) throws(DecodingFailure) in .task(try AgentTask(json: json)) }
        case GPUNodePool.kind.kind where purpose == .subjects:
            try addSubject(object, json) { (json) throws(DecodingFailure) in .pool(try GPUNodePool(json: json)) }
        case AgentConfig.kind.kind where purpose == .subjects:
            try addSubject(object, json) { (json) throws(DecodingFailure) in .agent(try AgentConfig(json: json)) }
        default: return true
        }
        return false
    }

    private mutating func compile(_ policy: GuardPolicy, _ object: ManifestObject) -> CompiledPolicy {
        let compiled = PolicySet.compile(policy)
        for problem in compiled.problems {
            let place =
                problem.place.map { object.place(of: problem.field, line: $0.line, column: $0.column) }
                ?? object.place(of: problem.field)
            report(
                .invalid, "\(policy.metadata.name)/valid", "\(problem)", at: place,
                about: "GuardPolicy \(policy.metadata.name)")
        }
        return compiled
    }

    private mutating func isFirstRule(_ object: ManifestObject, for purpose: Purpose) -> Bool {
        let title: String = "\(object.kind) \(object.name)"
        if isFirst(object, title) {
            if purpose == .policies { givenRules.insert(title) }
            return true
        }
        if purpose == .subjects, givenRules.remove(title) != nil { redefinedRules.insert(title) }
        return false
    }

    /// Decides between a policy or PriceBook of `--policy` and its namesake in the checked files, which an overlay or
    /// the change has edited. What the base deploys is in force, and a change must not pass by its own rules.
    mutating func resolveRedefinedRules(deployedBy base: ManifestSet) {
        var deployed: Set<String> = []
        for policy in base.policies where redefinedRules.contains("GuardPolicy \(policy.name)") {
            policies = policies.map { $0.name == policy.name ? policy : $0 }
            deployed.insert("GuardPolicy \(policy.name)")
        }
        for book in base.books where redefinedRules.contains("PriceBook \(book.metadata.name)") {
            books = books.map { $0.metadata.name == book.metadata.name ? book : $0 }
            deployed.insert("PriceBook \(book.metadata.name)")
        }
        for (index, finding) in findings.enumerated() where finding.rule == "manifest/duplicate" {
            guard let title = finding.subject, redefinedRules.remove(title) != nil else { continue }
            let used: String = deployed.contains(title) ? "the version in the base" : "that copy"
            findings[index] = CheckFinding(
                level: .warning, rule: "check/base",
                message: "differs from its copy under --policy; this check uses \(used)", place: finding.place,
                subject: title)
        }
    }

    private mutating func addSubject(
        _ object: ManifestObject, _ json: JSONValue,
        _ decode: (JSONValue) throws(DecodingFailure) -> Subject.Content
    ) throws(DecodingFailure) {
        var json = json
        json["status"] = nil
        if json[path: "metadata", "namespace"]?.stringValue?.isEmpty ?? true {
            json["metadata"]?["namespace"] = .string(defaultNamespace)
        }
        let metadata = try ObjectMeta(json: json["metadata"] ?? [:])
        guard isFirst(object, "\(object.kind) \(metadata.key)") else { return }
        subjects.append(
            Subject(content: try decode(json), object: object, json: json, key: metadata.key, kind: object.kind))
        subjectIndex["\(object.kind) \(metadata.key)"] = subjects.count - 1
    }

    private mutating func isFirst(_ object: ManifestObject, _ title: String) -> Bool {
        guard let first = seen[title] else {
            seen[title] = object.place
            return true
        }
        report(
            .invalid, "manifest/duplicate", "\(title) is defined twice, first at \(first.description)",
            at: object.place,
            about: title)
        return false
    }

    private mutating func report(
        _ level: CheckFinding.Level, _ rule: String, _ message: String, at place: SourcePlace,
        about subject: String? = nil
    ) {
        findings.append(CheckFinding(level: level, rule: rule, message: message, place: place, subject: subject))
    }
}

extension ManifestSet.Subject {
    /// As in `GPUNodePool checkout-dev/l4`.
    package var title: String { "\(kind) \(key)" }
}

extension JSONValue {
    fileprivate var withoutNulls: JSONValue {
        if let elements = arrayValue { return .array(elements.map(\.withoutNulls)) }
        guard let members = objectValue else { return self }
        return .object(JSONObject(members.filter { !$0.value.isNull }.map { ($0.key, $0.value.withoutNulls) }))
    }
}
