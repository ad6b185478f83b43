import CEL
import Foundation
import JSON
import KubeCore
import ProgramRuns

/// The health of an object according to the scripts and expressions in `examples/gitops`.
///
/// A GitOps tool applies no new commit while an object is in progress. Argo CD does not start a second sync (`autoSync`
/// in controller/appcontroller.go). Between two waves, a sync waits until all objects are healthy or one is degraded
/// (`Sync` in gitops-engine/pkg/sync/sync_context.go). Flux applies the next revision after its health checks have
/// ended (`checkHealth` in internal/controller/kustomization_controller.go; CancelHealthCheckOnNewRevision is off).
enum SyncHealth: Sendable {
    case argo
    case flux

    /// Whether a sync does not wait for this object any more.
    func isSettled(_ object: JSONValue) async throws -> Bool {
        switch self {
        // Argo CD reports a pending deletion before it runs a script.
        case .argo where object[path: "metadata", "deletionTimestamp"] != nil: false
        case .argo: ["Healthy", "Degraded"].contains(try await Self.argo(object))
        case .flux: try Self.flux(object)
        }
    }

    // MARK: Argo CD

    /// The result of health.lua in the Lua version of Argo CD.
    private static func argo(_ object: JSONValue) async throws -> String {
        let kind = object["kind"]?.stringValue ?? ""
        let script = ProjectFiles.root.appendingPathComponent(
            "examples/gitops/argocd/resource_customizations/interlock.dev/\(kind)/health.lua")
        let program = "obj = \(lua(object))\nio.write(dofile(\(lua(.string(script.path)))).status)\n"
        let run = try await ProgramRun(["lua5.1", "-"], input: program)
        guard run.code == 0 else {
            throw UnreadableHealth(text: "lua5.1 cannot run \(script.path); Scripts/bootstrap --tests installs it")
        }
        return run.output
    }

    /// A value as a Lua literal.
    private static func lua(_ value: JSONValue) -> String {
        switch value {
        case .null: "nil"
        case .bool, .integer, .double: value.text()
        case .string(let text): "\"" + text.utf8.map { "\\" + String(1_000 + Int($0)).dropFirst() }.joined() + "\""
        case .array(let elements): "{" + elements.map(lua).joined(separator: ",") + "}"
        case .object(let members):
            "{" + members.map { "[\(lua(.string($0)))]=\(lua($1))" }.joined(separator: ",") + "}"
        }
    }

    // MARK: Flux

    /// Whether the object is current or failed: the first true expression of inProgress, failed and current decides.
    private static func flux(_ object: JSONValue) throws -> Bool {
        let status = object["status"]
        guard status?["observedGeneration"] == object[path: "metadata", "generation"] else { return false }
        let checks = try ProjectFiles.documents("examples/gitops/flux/kustomization.yaml")
            .flatMap { $0[path: "spec", "healthCheckExprs"]?.arrayValue ?? [] }
        guard let check = checks.first(where: { $0["kind"] == object["kind"] }) else { return false }
        var options = Environment.Options()
        options.homogeneousAggregateLiterals = true
        let environment = Environment(
            libraries: [.standard, .optionals], variables: [.init("metadata", .dynamic), .init("status", .dynamic)],
            options: options)
        var activation = Activation(environment)
        activation["metadata"] = Value(object["metadata"] ?? .null)
        activation["status"] = Value(status ?? .null)
        for name in ["inProgress", "failed", "current"] {
            guard let text = check[name]?.stringValue else { continue }
            let program = Program(try environment.parse(Source(text)), in: environment)
            if case .bool(true) = program.evaluate(activation).value { return name != "inProgress" }
        }
        return false
    }
}

struct UnreadableHealth: Error {
    let text: String
}
