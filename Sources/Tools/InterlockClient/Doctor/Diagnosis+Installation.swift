import JSON
import KubeCEL
import KubeCore

/// Judges the objects that `Doctor` has read. Values in, findings out.
enum Diagnosis {
    private static let reinstall = "run helm upgrade or interlock install --apply"

    /// - Parameter version: the answer of `/version`.
    static func kubernetes(_ version: JSONValue) -> DoctorFinding {
        let name = version["gitVersion"]?.stringValue ?? "of an unknown version"
        // Providers write 30+.
        let minor = version["minor"]?.stringValue.flatMap { Int($0.prefix(while: \.isNumber)) }
        guard let minor, KubernetesVersion(minor: minor) < .oldestSupported else { return .ok("Kubernetes \(name)") }
        return .problem(
            "Kubernetes \(name) does not support ValidatingAdmissionPolicy",
            remedy: "use Kubernetes \(KubernetesVersion.oldestSupported) or later")
    }

    static func definitions(_ pairs: [(shipped: JSONValue, installed: JSONValue?)]) -> DoctorFinding {
        func names(_ pairs: [(shipped: JSONValue, installed: JSONValue?)]) -> String {
            pairs.compactMap { $0.shipped[path: "spec", "names", "kind"]?.stringValue }.joined(separator: ", ")
        }
        let missing = pairs.filter { $0.installed == nil }
        if missing.count == pairs.count {
            return .problem("Interlock is not installed in this cluster", remedy: "run interlock install --apply")
        }
        guard missing.isEmpty else { return .problem("the cluster lacks \(names(missing))", remedy: reinstall) }
        func fields(_ definition: JSONValue?) -> Set<String> {
            Self.fields(of: definition?[path: "spec", "versions"]?[0]?[path: "schema", "openAPIV3Schema"], at: "")
        }
        let others = pairs.filter { fields($0.shipped) != fields($0.installed) }
        guard others.isEmpty else {
            return .warning(
                "the CRDs of \(names(others)) are from a different version than this CLI",
                remedy: "use the CLI of the installed version, or upgrade the installation")
        }
        return .ok("all \(pairs.count) CRDs match this CLI, version \(InterlockVersion.text)")
    }

    /// The paths of all fields. Schemas cannot be compared whole, because the API server rewrites parts of them.
    private static func fields(of schema: JSONValue?, at path: String) -> Set<String> {
        guard let schema else { return [] }
        var paths = fields(of: schema["items"], at: path).union(fields(of: schema["additionalProperties"], at: path))
        for (name, field) in schema["properties"]?.objectValue ?? [:] {
            paths.formUnion(fields(of: field, at: "\(path).\(name)").union(["\(path).\(name)"]))
        }
        return paths
    }

    static func controller(_ deployment: ControllerDeployment?, in namespace: String, pods: [JSONValue])
        -> [DoctorFinding]
    {
        guard let deployment else {
            return [
                .warning(
                    "namespace \(namespace) has no Deployment interlock",
                    remedy: "\(reinstall), unless the controller runs outside of the cluster")
            ]
        }
        func count(_ name: String) -> Int64 { deployment.object[path: "status", name]?.integerValue ?? 0 }
        let wanted = deployment.object[path: "spec", "replicas"]?.integerValue ?? 1
        let message = "\(count("readyReplicas")) of \(wanted) pods are ready, with the image \(deployment.image)"
        let cause = pods.map(PodView.init).lazy.compactMap { pod in pod.problem.map { "; pod \(pod.name): \($0)" } }
        let look = "kubectl -n \(namespace) describe pods -l app.kubernetes.io/name=interlock, and read their logs"
        if count("readyReplicas") == 0 {
            let scale = "kubectl -n \(namespace) scale deployment/interlock --replicas 2"
            return [.problem(message + (cause.first ?? ""), remedy: wanted == 0 ? scale : look)]
        }
        if count("readyReplicas") < wanted || count("updatedReplicas") < wanted {
            let rollout = count("updatedReplicas") < wanted ? "; a rollout is in progress" : ""
            return [.warning(message + rollout + (cause.first ?? ""), remedy: look)]
        }
        return [.ok(message)]
    }

    static func leader(_ lease: JSONValue?, in namespace: String, now: Timestamp) -> DoctorFinding {
        let remedy = "start the controller; its log explains why it is not the leader"
        guard let holder = lease?[path: "spec", "holderIdentity"]?.stringValue, !holder.isEmpty,
            let renewed = lease?[path: "spec", "renewTime"]?.stringValue.flatMap(Timestamp.init(parsing:))
        else { return .problem("no controller is the leader, so nothing is admitted", remedy: remedy) }
        // Far more than a lease lasts, because this machine's clock is not the controller's.
        guard now - renewed < .seconds(60) else {
            return .problem(
                "\(holder) has not renewed its lease since \(renewed), so nothing is admitted", remedy: remedy)
        }
        return .ok("\(holder) is the leader")
    }
}
