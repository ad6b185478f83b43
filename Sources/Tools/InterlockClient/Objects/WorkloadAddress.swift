import Gate
import InterlockAPI

/// An object of another kind than Interlock's own, as a user types it: `deploy/web` or `deployment/shop/web`.
package struct WorkloadAddress: Sendable {
    private static let shortNames: [String: String] = [
        "deploy": "deployment", "sts": "statefulset", "ds": "daemonset", "po": "pod", "svc": "service",
        "cm": "configmap", "cj": "cronjob", "hpa": "horizontalpodautoscaler", "ing": "ingress", "no": "node",
        "pvc": "persistentvolumeclaim", "pdb": "poddisruptionbudget", "sa": "serviceaccount", "netpol": "networkpolicy",
    ]

    package let kind: String
    package let namespace: String?
    package let name: String

    /// Nil unless the arguments begin with a word that is not one of Interlock's kinds.
    package init?(_ arguments: [String]) {
        let parts: [String] = arguments.flatMap { $0.split(separator: "/", omittingEmptySubsequences: false) }.map(
            String.init)
        guard (2...3).contains(parts.count), arguments.count <= 2, !parts.contains(""), NamedKind(word: parts[0]) == nil
        else { return nil }
        kind = Self.shortNames[parts[0].lowercased()] ?? parts[0].lowercased()
        namespace = parts.count == 3 ? parts[1] : nil
        name = parts[parts.count - 1]
    }

    /// Any other word can be a custom kind, but also a mistyped one or a namespace.
    package var isBuiltIn: Bool {
        (Self.shortNames.values + ["job", "secret"]).contains {
            [$0, $0 + "s"].contains(String(kind.prefix { $0 != "." }))
        }
    }

    private func names(_ target: TargetKind) -> Bool {
        [target.name.lowercased(), target.usualPlural].contains { $0 == kind || "\($0).\(target.group)" == kind }
    }

    func names(_ target: TargetKind, _ targetName: String, in place: String) -> Bool {
        names(target) && targetName == name && (namespace ?? place) == place
    }

    /// The verdicts on changes to the object, the latest first.
    package func entries(in verdicts: RecordedVerdicts) -> [RecordedVerdicts.Entry] {
        verdicts.entries.compactMap { entry -> RecordedVerdicts.Entry? in
            let group: VerdictGroup = entry.group
            let hasOtherNames: Bool =
                group.source == .write && group.changes.count == 1
                && group.occurrences.contains { $0.name ?? name != name }
            let own: RecordedVerdicts.Entry? = hasOtherNames ? entry.narrowed { $0.name == name } : entry
            return own?.group.changes.contains { names($0.kind) && $0.name == name } == true ? own : nil
        }.sorted { $0.group.lastAt > $1.group.lastAt }
    }
}

extension ClusterSession {
    /// Those that Interlock still follows; nil if the user may not read the ledger.
    ///
    /// - Parameter namespace: the empty name stands for all.
    package func leases(of workload: WorkloadAddress, in namespace: String) async throws -> [WorkloadLease]? {
        try await unlessForbidden { try await workloadList() }?.leases.filter {
            $0.isFollowed && ["", $0.namespace].contains(namespace)
                && workload.names($0.kind, $0.name, in: $0.namespace)
        }
    }
}
