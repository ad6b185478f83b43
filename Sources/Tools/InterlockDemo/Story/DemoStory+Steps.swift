import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeCore

/// The steps of the story, and their checks.
extension DemoStory {
    mutating func apply(_ file: String, in folder: String = "story", as user: DemoUser) async throws {
        let path = "examples/\(folder)/\(file).yaml"
        // An agent may create tasks but not patch them.
        let isAgent = user == .agent
        report.command("kubectl \(isAgent ? "create" : "apply --server-side") -f \(path)", as: user.rawValue)
        try await stage.session(of: user).write(example: path, by: isAgent ? .create : .apply)
    }

    mutating func answer(
        _ answer: AnswerVerb, _ object: GuardedReference, in namespace: String, as user: DemoUser,
        because text: String
    ) async throws {
        let name = "\(object.kind.kind.lowercased())/\(object.name)"
        report.command("interlock \(answer.rawValue) \(name) -n \(namespace) -m \"\(text)\"", as: user.rawValue)
        let session = stage.session(of: user).inNamespace(namespace)
        try await session.answer(answer, to: object, digest: nil, justification: text)
    }

    mutating func expectState(
        _ reference: GuardedReference, in namespace: String, _ state: String, _ claim: String,
        where holds: @escaping @Sendable (JSONValue) -> Bool = { _ in true }
    ) async throws {
        report.progress("waiting: \(claim)")
        let found = try await stage.admin.wait(for: reference.kind, namespace: namespace, name: reference.name) {
            object in
            guard let object else { return false }
            return GuardedFacts(object).state(of: reference.kind) == state && holds(object)
        }
        report.check(
            claim, found.isSatisfied,
            found: found.object.map { GuardedFacts($0).summary(of: reference.kind) } ?? "no such object")
    }

    mutating func expectReady(_ kind: ResourceKind, _ name: String, in namespace: String?, _ claim: String) async throws
    {
        report.progress("waiting: \(claim)")
        let found = try await stage.admin.wait(for: kind, namespace: namespace, name: name) { object in
            object.map { GuardedFacts($0).isReady } ?? false
        }
        report.check(
            claim, found.isSatisfied, found: found.object.map { GuardedFacts($0).summary(of: kind) } ?? "no such object"
        )
    }

    mutating func expectPool(_ name: String, in namespace: String, nodes: Int) async throws {
        let claim = "pool \(name) has \(nodes) nodes, as admitted"
        report.progress("waiting: \(claim)")
        let found = try await stage.admin.wait(for: GPUNodePool.kind, namespace: namespace, name: name) { object in
            guard let object else { return false }
            let facts = GPUNodePoolFacts(object)
            return facts.readyReplicas == nodes && facts.admittedReplicas == nodes
        }
        let cost =
            found.object?[path: "status", "hourlyCost"]?.stringValue.flatMap { Money(parsing: $0) }.map {
                ", for \($0.text) USD per hour"
            } ?? ""
        report.check(
            claim + cost, found.isSatisfied,
            found: found.object.map { GuardedFacts($0).summary(of: GPUNodePool.kind) } ?? "no such pool")
    }

    mutating func expectAbsent(_ kind: ResourceKind, _ name: String, in namespace: String, _ claim: String) async throws
    {
        let object = try await stage.admin.find(kind, namespace: namespace, name: name)
        report.check(claim, object == nil, found: "\(kind.kind) \(namespace)/\(name) exists")
    }

    func show(_ reference: GuardedReference, in namespace: String) async throws {
        let object = try await stage.admin.inNamespace(namespace).guarded(reference)
        let differences = await stage.admin.inNamespace(namespace).differences(of: object)
        report.detail(PlanReport(terminal: report.terminal).lines(of: object, differences: differences))
    }

    func showMessage(_ reference: GuardedReference, in namespace: String) async throws {
        let object = try await stage.admin.inNamespace(namespace).guarded(reference)
        if let message = object.message { report.detail(["  " + report.terminal.styled(printable(message), .yellow)]) }
    }
}
