import InterlockAPI
import JSON
import KubeCore

extension EffectSearch {
    /// With one of these, Reloader or Wave restarts a workload when a ConfigMap or a Secret that it uses changes.
    private static let automaticReloads: [String] = [
        "reloader.stakater.com/auto", "reloader.stakater.com/search", "wave.pusher.com/update-on-config-change",
    ]

    /// Stands for a reloader's change of a spec.
    static let reload: JSONValue = ["template": ["metadata": ["annotations": ["reloaded": "(now)"]]]]

    /// A new value in a ConfigMap or a Secret gets the verdict of the restarts that it causes.
    mutating func searchReloads() {
        // A file has no running pods.
        guard change.targetUID != nil, !isDeletion, change.before != change.after else { return }
        for kind in [TargetKind.deployment, .statefulSet, .daemonSet] {
            for workload in answer(to: Neighbors.Query(kind: kind.inVersion1)) ?? [] where isReloaded(workload) {
                let name: String = Self.name(of: workload)
                var restart: TargetChange = TargetChange(
                    name: change.name, kind: kind, target: name,
                    targetUID: workload[path: "metadata", "uid"]?.stringValue, before: workload["spec"],
                    after: workload["spec"]?.merging(patch: Self.reload))
                restart.state = WorkloadState(of: workload)
                searchWorkload(in: restart, causedBy: "lets a reloader restart \(kind.name) \(Self.list([name]))")
            }
        }
    }

    private func isReloaded(_ workload: JSONValue) -> Bool {
        let template: JSONValue? = workload[path: "spec", "template"]
        // Reloader also has annotations for each of the two kinds. With `reload`, the pods need not use the object.
        let prefix: String = "\(change.kind.name.lowercased()).reloader.stakater.com/"
        func used() -> [String] { change.kind == .secret ? Self.secrets(in: template) : Self.configMaps(in: template) }
        return [workload, template].contains { object in
            let annotations: [String: String] = (object?[path: "metadata", "annotations"]).texts
            let isAutomatic: Bool = (Self.automaticReloads + [prefix + "auto"]).contains {
                ["true", "t", "1"].contains(annotations[$0]?.lowercased())
            }
            let listed: [Substring] = annotations[prefix + "reload"]?.split { $0 == "," || $0 == " " } ?? []
            // Reloader reads each entry as a regular expression, so one that is not a plain name may match.
            return (isAutomatic && used().contains(change.target))
                || listed.contains { $0 == change.target || $0.contains(where: "*+?[(|{\\^$".contains) }
        }
    }
}

extension TargetKind {
    /// Whether a reloader can restart workloads when such an object changes.
    package var isReloadable: Bool { self == .configMap || self == .secret }
}
