import InterlockAPI
import JSON
import KubeCore

extension EffectSearch {
    /// With one of these, Reloader or Wave restarts a workload when a ConfigMap that it uses changes.
    private static let automaticReloads: [String] = [
        "reloader.stakater.com/auto", "configmap.reloader.stakater.com/auto", "reloader.stakater.com/search",
        "wave.pusher.com/update-on-config-change",
    ]
    /// Lists the ConfigMaps for which Reloader restarts a workload, whether or not its pods use them.
    private static let listedReloads: String = "configmap.reloader.stakater.com/reload"

    /// Stands for a reloader's change of a spec.
    static let reload: JSONValue = ["template": ["metadata": ["annotations": ["reloaded": "(now)"]]]]

    /// A new value in a ConfigMap gets the verdict of the restarts that it causes.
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
        return [workload, template].contains { object in
            let annotations: [String: String] = (object?[path: "metadata", "annotations"]).texts
            let isAutomatic: Bool = Self.automaticReloads.contains {
                ["true", "t", "1"].contains(annotations[$0]?.lowercased())
            }
            let listed: [Substring] = annotations[Self.listedReloads]?.split { $0 == "," || $0 == " " } ?? []
            // Reloader reads each entry as a regular expression, so one that is not a plain name may match.
            return (isAutomatic && Self.mentions(change.target, in: template))
                || listed.contains { $0 == change.target || $0.contains(where: "*+?[(|{\\^$".contains) }
        }
    }
}
