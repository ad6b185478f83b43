import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning

/// A workload in the files of a check, of a kind that a policy names.
package struct WorkloadManifest {
    package let namespace: String
    let target: ChangeTarget
    /// Where a finding points: at the workload, or at its autoscaler if the files have only that.
    let object: ManifestObject
    /// Where the files define it again. Which definition is applied last is not known.
    var duplicates: [SourcePlace] = []

    var title: String { Self.title(of: target, in: namespace) }

    /// The change of a task that writes the manifest.
    package var asChange: TaskChange {
        var change = TaskChange()
        (change.name, change.target) = ("spec", target)
        change.spec = object.kind == target.kind.name ? object.value["spec"]?.objectValue : nil
        return change
    }

    static func title(of object: JSONValue, in namespace: String) -> String {
        title(of: NamespaceObjects.target(of: object), in: namespace)
    }

    static func title(of target: ChangeTarget, in namespace: String) -> String {
        "\(target.kind.rawValue) \(namespace)/\(target.name)"
    }

    /// Each workload once. Those that a task of the files changes are that task's starting point, and are left out.
    package static func all(in set: ManifestSet, under policies: PolicySet) -> [WorkloadManifest] {
        var seen = Set(targetsOfTasks(in: set, policies.workloadKinds))
        let named = Set(policies.policies.flatMap(\.namedKinds))
        let own = set.candidates.map {
            WorkloadManifest(namespace: $1, target: NamespaceObjects.target(of: $0.value), object: $0)
        }
        let scaled = own.filter { !seen.contains($0.title) }.compactMap { scaler in
            policies.workloadKinds.scaling(by: scaler.object.value).map {
                WorkloadManifest(namespace: scaler.namespace, target: $0.target, object: scaler.object)
            }
        }
        let places = Dictionary(grouping: own, by: \.title).mapValues { $0.map(\.object.place) }
        return (own + scaled).filter {
            named.contains($0.target.kind) && policies.workloadKinds.mayRunPods($0.target.kind)
                && seen.insert($0.title).inserted
        }.map { manifest in
            var manifest = manifest
            manifest.duplicates = Array((places[manifest.title] ?? []).dropFirst())
            return manifest
        }
    }

    /// The titles of the objects that the tasks of the files change.
    static func targetsOfTasks(in set: ManifestSet, _ kinds: WorkloadKinds) -> [String] {
        set.subjects.flatMap { subject -> [String] in
            guard case .task(let task) = subject.content, !set.settled.contains(subject.title) else { return [] }
            let known = NamespaceObjects(set.others[subject.key.namespace] ?? [], kinds)
            return task.spec.changes.filter { $0.operation != .run }.flatMap { change in
                let new: JSONValue = [
                    "apiVersion": .string(change.target.apiVersion ?? "v1"), "kind": .string(change.target.kind.name),
                ]
                let object = (known.object(change.target) ?? new).applying(["spec": .object(change.spec ?? [:])])
                return ([change.target] + [kinds.scaling(by: object)?.target].compactMap(\.self))
                    .map { title(of: $0, in: subject.key.namespace) }
            }
        }
    }
}
