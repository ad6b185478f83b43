import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore

/// The files of one directory in examples/incidents with unique names, and a controller with its own clock.
final class IncidentFixture {
    let sandbox: Sandbox
    let folder: String
    let namespace: String
    let clock: ManualClock
    private let names: [String]
    private(set) var applied: Set<String> = []

    /// - Parameter names: the names in the files for the namespace, the policy and the prices.
    private init(_ sandbox: Sandbox, folder: String, namespace: String, names: [String], clock: ManualClock) {
        self.sandbox = sandbox
        self.folder = "examples/incidents/\(folder)"
        self.namespace = namespace
        self.names = [namespace] + names
        self.clock = clock
    }

    var cluster: TestCluster { sandbox.cluster }
    func key(_ name: String) -> ObjectKey { ObjectKey(namespace: sandbox.name(namespace), name: name) }
    func clusterKey(_ name: String) -> ObjectKey { ObjectKey(name: sandbox.name(name)) }

    static func run(
        _ folder: String, namespace: String, names: [String],
        _ change: (inout InterlockController.Configuration) -> Void = { _ in },
        _ body: (IncidentFixture) async throws -> Void
    ) async throws {
        let clock = ManualClock()
        var configuration = InterlockController.Configuration(
            trustsUnverifiedApprovals: true, staleAfter: .seconds(100_000_000))
        change(&configuration)
        try await Sandbox.open { sandbox in
            let fixture = IncidentFixture(sandbox, folder: folder, namespace: namespace, names: names, clock: clock)
            try await sandbox.cluster.withController(
                configuration: configuration, clock: clock, now: { clock.time }
            ) {
                try await fixture.apply("01-place.yaml")
                try await sandbox.bindRoles(in: fixture.sandbox.name(namespace))
                try await body(fixture)
            }
            let files = try ProjectFiles.yamlFiles(in: fixture.folder)
            guard fixture.applied == Set(files) else {
                throw UnmetExpectation(description: "of \(files) only \(fixture.applied.sorted()) were told")
            }
        }
    }

    /// As an admin.
    func apply(_ file: String) async throws {
        for document in try documents(file) { try await sandbox.server.applyManifest(document) }
    }

    /// As the agent.
    func submit(_ file: String) async throws {
        for document in try documents(file) {
            _ = try await sandbox.server.person("agent-bot").create(
                AgentTask.kind, object: document, fieldValidation: .strict)
        }
    }

    func approve(_ kind: ResourceKind, _ key: ObjectKey, _ digest: String, by person: String) async throws {
        try await ControllerSandbox(sandbox: sandbox).answer(
            by: person, digest: digest, on: kind, key, because: "capacity plan Q4")
    }

    /// Runs `body` while the clock advances slowly, so that short delays end.
    func ticking<Result>(_ body: () async throws -> Result) async throws -> Result {
        let ticking = Task { [clock] in
            while !Task.isCancelled {
                clock.advanceWithoutWaiting(by: .milliseconds(100))
                try await Task.sleep(for: .milliseconds(20))
            }
        }
        defer { ticking.cancel() }
        return try await body()
    }

    /// Advances the clock step by step until the pool has the expected state.
    ///
    /// - Parameter isDue: called after each step; false while the effects of the step are not complete.
    @discardableResult
    func pass(
        atMost limit: Duration, by step: Duration, pool: ObjectKey, until what: String,
        settled isDue: () -> Bool = { true }, _ isMet: (GPUNodePool) -> Bool
    ) async throws -> GPUNodePool {
        let end = clock.time + limit
        while true {
            try await clock.advance(by: step)
            // Nothing signals the end of a step, and most steps have no effect.
            for round in 0..<20 where round == 0 || !isDue() { try await Task.sleep(for: .milliseconds(5)) }
            guard let now = try await cluster.read(GPUNodePool.self, pool) else {
                throw UnmetExpectation(description: "\(pool) is gone")
            }
            if isMet(now) { return now }
            guard clock.time < end else {
                throw UnmetExpectation(description: "the pool is not \(what) after \(limit): \(now.status.json)")
            }
        }
    }

    private func documents(_ file: String) throws -> [JSONValue] {
        applied.insert(file)
        var text = try ProjectFiles.text("\(folder)/\(file)")
        for name in names {
            for end in ["\n", "]"] {
                for start in [": ", "["] {
                    text = text.replacing(start + name + end, with: start + sandbox.name(name) + end)
                }
            }
        }
        text = text.replacing("p5.48xlarge", with: "p5.\(sandbox.name("48xlarge"))")
        return try ProjectFiles.documents(
            text: text.replacing("nvidia-", with: "\(sandbox.suffix)-"), file)
    }
}
