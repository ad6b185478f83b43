import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCEL
import KubeCore

/// The arguments of `operate`, as the change of a task.
struct RoutineRequest {
    let operation: RoutineOperation
    let target: ObjectRow
    let arguments: JSONObject

    func change(at now: Timestamp) throws -> JSONValue {
        let named: JSONValue = [
            "apiVersion": .string(target.kind.apiVersion), "kind": .string(target.kind.kind),
            "name": .string(target.name),
        ]
        guard operation != .deletePod else { return ["target": named, "operation": "Delete"] }
        return ["target": named, "spec": try spec(at: now)]
    }

    /// Throws unless the operation exists for the target.
    func confirm() throws {
        guard fits(operation) else { throw unfit }
        guard target.kind.kind != "Job" || target.kind.group != "batch" else {
            throw ClientError(
                .invalid,
                "a task cannot change an existing Job; patch it with kubectl, or run a new one with request_change")
        }
        guard
            target.kind.kind == GPUNodePool.kind.kind || [.scale, .resume].contains(operation)
                || [nil, .null, ""].contains(arguments["lease"])
        else {
            throw ClientError(.invalid, "only Scale and Resume take a lease")
        }
    }

    private func fits(_ operation: RoutineOperation) -> Bool {
        let kind = target.kind.kind
        switch operation {
        case .restart, .undoRollout: return ["Deployment", "StatefulSet", "DaemonSet"].contains(kind)
        case .scale: return kind == GPUNodePool.kind.kind || target.object[path: "spec", "replicas"] != nil
        case .setImage, .setResources: return !target.containers.isEmpty
        case .deletePod: return kind == "Pod"
        case .pauseRollout, .resumeRollout: return kind == "Deployment"
        case .suspend, .resume: return kind == "CronJob" || target.object[path: "spec", "suspend"] != nil
        case .cordon, .uncordon: return kind == "Node"
        }
    }

    private var unfit: ClientError {
        let others = RoutineOperation.allCases.filter(fits).map(\.rawValue).joined(separator: ", ")
        return ClientError(
            .invalid,
            """
            \(operation.rawValue) is not supported for a \(target.kind.kind); use \
            \(others.isEmpty ? "request_change" : others)
            """
        )
    }

    private func spec(at now: Timestamp) throws -> JSONValue {
        switch operation {
        case .restart:

            return [
                "template": [
                    "metadata": ["annotations": .object([WrittenContent.restartAnnotation: now.withoutFraction.json])]
                ]
            ]
        case .scale:
            guard let replicas = arguments["replicas"]?.integerValue, replicas >= 0 else {
                throw ClientError(.invalid, "Scale needs replicas, an integer of at least 0")
            }
            return ["replicas": .integer(replicas)]
        case .setImage:
            guard let image = arguments["image"]?.stringValue, !image.isEmpty else {
                throw ClientError(.invalid, "SetImage needs image")
            }
            guard
                image.contains(where: { ":/".contains($0) }) || image.drop(while: { $0 == "v" }).first?.isNumber != true
            else {
                throw ClientError(.invalid, "image must be the full image reference, not only a tag")
            }
            return try changingContainer { _ in ["image": .string(image)] }
        case .setResources: return try changingContainer { ["resources": try resources(of: $0)] }
        case .pauseRollout, .resumeRollout: return ["paused": .bool(operation == .pauseRollout)]
        case .suspend, .resume: return ["suspend": .bool(operation == .suspend)]
        case .deletePod, .undoRollout, .cordon, .uncordon: throw unfit
        }
    }

    /// Sets the limit, or the request of a container that has only that. A request that equals its limit moves with it.
    private func resources(of container: JSONValue) throws -> JSONValue {
        var resources: JSONValue = [:]
        for name in ["cpu", "memory"] {
            guard let amount = arguments[name], !amount.isNull, amount != "" else { continue }
            do { _ = try Quantity(parsing: amount.stringValue ?? amount.text()) } catch {
                throw ClientError(.invalid, "\(name) must be a quantity, such as \(name == "cpu" ? "500m" : "1Gi")")
            }
            let (limit, request) = (
                container[path: "resources", "limits", name], container[path: "resources", "requests", name]
            )
            for field in limit == nil && request != nil
                ? ["requests"] : limit != nil && limit == request ? ["limits", "requests"] : ["limits"]
            {
                resources = resources.merging(patch: .object([field: .object([name: amount])]))
            }
        }
        guard resources != [:] else { throw ClientError(.invalid, "SetResources needs cpu or memory") }
        return resources
    }

    private func changingContainer(_ change: (JSONValue) throws -> JSONValue) throws -> JSONValue {
        let all = target.containers

        let name =
            arguments["container"].flatMap { $0.isNull || $0 == "" ? nil : $0 }
            ?? (all.count == 1 ? all[0]["name"] : nil)
        guard let name, let container = all.first(where: { $0["name"] == name }) else {
            let names = all.compactMap { $0["name"]?.stringValue }.joined(separator: ", ")
            throw ClientError(.invalid, "container must be one of \(printable(names))")
        }
        let pod: JSONValue = ["containers": [try change(container).merging(patch: ["name": name])]]
        return target.podPath.reversed().reduce(pod) { .object([$1: $0]) }
    }
}
