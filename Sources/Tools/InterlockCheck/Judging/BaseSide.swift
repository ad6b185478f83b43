import Gate
import InterlockAPI
import JSON
import KubeCore

/// The files before a change, as the base branch of a pull request has them. What they declare counts as admitted.
struct BaseSide {
    let set: ManifestSet

    init(set: ManifestSet) { self.set = set }

    /// Its policies and prices decide nothing.
    init(_ texts: [SourceText], defaultNamespace: String) {
        var set = ManifestSet(defaultNamespace: defaultNamespace)
        set.add(texts, for: .subjects)
        set.settled = Set(set.subjects.map(\.title))
        self.set = set
    }

    func earlier(_ subject: ManifestSet.Subject) -> ManifestSet.Subject? {
        set.subject(ofKind: subject.kind, subject.key)
    }

    /// Whether nothing that the gate sees has changed.
    func has(_ subject: ManifestSet.Subject) -> Bool {
        guard let earlier = earlier(subject) else { return false }
        return earlier.json["spec"] == subject.json["spec"] && earlier.labels == subject.labels
    }

    /// The titles of the objects of other kinds that `head` defines exactly as the base does, and as often.
    func unchangedObjects(in head: ManifestSet) -> Set<String> {
        guard hasKustomizations(of: head) else { return [] }
        let earlier: [String: [JSONValue]] = set.definitions
        return Set(head.definitions.filter { earlier[$0.key] == $0.value }.keys)
    }

    /// The pools and agents that `head` no longer has. Removing a task's file undoes nothing.
    func deleted(in head: ManifestSet) -> [ManifestSet.Subject] {
        guard head.isComplete else { return [] }
        return set.subjects.filter { $0.kind != AgentTask.kind.kind && head.subject(ofKind: $0.kind, $0.key) == nil }
    }

    /// What a reader must know about the comparison. An error in the base is only a warning, because the change may mend it.
    func remarks(on head: ManifestSet) -> [CheckFinding] {
        func warning(_ message: String, at place: SourcePlace = SourcePlace(source: "")) -> CheckFinding {
            CheckFinding(level: .warning, rule: "check/base", message: message, place: place)
        }
        let unread = set.findings.filter { $0.level == .invalid && $0.rule != "manifest/empty" }.map {
            warning(
                "the base cannot be read at this point, so its object counts as new: \($0.message)",
                at: SourcePlace(source: $0.place.description))
        }
        guard head.isComplete else { return unread }
        let policies = set.policies.filter { old in
            !head.policies.contains { $0.name == old.name && $0.spec == old.spec }
        }
        let books = set.books.filter { old in
            !head.books.contains { $0.metadata.name == old.metadata.name && $0.spec == old.spec }
        }
        return unread
            + (policies.map { "GuardPolicy \($0.name)" } + books.map { "PriceBook \($0.metadata.name)" }).map {
                warning(
                    "\($0) is changed or removed relative to the base, and this check does not use its base version")
            }
    }
}

extension ManifestSet {
    /// The objects of other kinds by title, in the order of their files.
    fileprivate var definitions: [String: [JSONValue]] {
        Dictionary(grouping: foreign) { WorkloadManifest.title(of: $0.object.value, in: $0.namespace) }
            .mapValues { $0.map(\.object.value) }
    }

    /// False if an object could not be read. It would look deleted.
    var isComplete: Bool { !findings.contains { $0.level == .invalid } }
}

extension ManifestSet.Subject {
    var labels: [String: String] { (json[path: "metadata", "labels"]?.objectValue ?? [:]).stringValues }
}
