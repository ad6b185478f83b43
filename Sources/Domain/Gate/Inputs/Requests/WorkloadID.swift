import InterlockAPI
import KubeCore

/// Names an object within its namespace.
package struct WorkloadID: Sendable, Hashable, Comparable {
    package let kind: TargetKind
    package let name: String

    package init(_ kind: TargetKind, _ name: String) {
        self.kind = kind
        self.name = name
    }

    /// Nil for an owner that is not a workload: a task owns its Jobs, and a node its static pods.
    package init?(owner kind: TargetKind, _ name: String) {
        guard kind.group != InterlockGroup.name, kind != .node, kind != .configMap, !ProtectedKinds.hasSecrets(kind)
        else { return nil }
        self.init(kind, name)
    }

    package static func < (left: WorkloadID, right: WorkloadID) -> Bool {
        left.name == right.name ? left.kind.rawValue < right.kind.rawValue : left.name < right.name
    }
}

extension WorkloadID {
    /// False for a Job of a CronJob that its schedule has not started.
    func includes(named name: String) -> Bool { kind != .cronJob || scheduledStart(ofJob: name) != nil }

    /// Kubernetes names a scheduled Job after its minute since 1970. Unlike an annotation, no later write can change that.
    func scheduledStart(ofJob name: String) -> Timestamp? {
        // A date such as 20270101 would be a minute of 2008.
        guard let match = name.wholeMatch(of: /(.+)-([0-9]{8})/), match.1 == self.name, let minute = Int64(match.2),
            minute >= 26_000_000
        else { return nil }
        return Timestamp(seconds: minute * 60)
    }
}
