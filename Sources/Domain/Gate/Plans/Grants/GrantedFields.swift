import InterlockAPI
import JSON

/// What an agent's own objects may contain under a grant: pods that meet the Baseline level of the Pod Security Standards,
/// and that use only the service accounts, Secrets and volumes which the grant lists.
package struct GrantedFields {
    let grant: ActiveGrant

    /// The paths of the fields after a change that the grant does not cover.
    func unlisted(in change: TargetChange, _ policies: PolicySet) -> [String] {
        var whole = change
        whole.before = nil
        whole.direct?.otherFields = []
        let decoded = DecodedChange(whole)
        let known = Set(UnderstoodFields.ofCreation(decoded, taints: [], policies).map(\.path))
        var fields: [HarmlessField] = Self.ofKinds[change.kind] ?? []
        if let place = UnderstoodFields.podPlaces[change.kind] {
            fields += (Self.baseline + access).map { $0.below(place) }
        }
        // The scheduler has set it.
        if change.kind == .pod, change.before != nil { fields.append(HarmlessField("nodeName")) }
        let content: [String] = fields.unlisted(among: decoded.differences.filter { !known.contains($0.path) })
        guard change.direct?.verb != .connect else { return content }
        return content + (change.direct?.otherFields ?? []).filter { !isCovered($0, of: change, policies) }.map(\.path)
    }

    private func isCovered(_ field: FieldDifference, of change: TargetChange, _ policies: PolicySet) -> Bool {
        if change.kind == .secret, field.path == "/type" {
            return ["Opaque", "kubernetes.io/tls", "kubernetes.io/ssh-auth", "kubernetes.io/dockerconfigjson"].contains(
                field.to)
        }
        // The owner of a pod finds it by its labels, and would let go of it.
        let leavesOwner: Bool =
            change.state.owner != nil && field.from != nil && field.path.hasPrefix("/metadata/labels/")
        return !leavesOwner && UnderstoodFields.isOwnMetadata(field, isNew: change.before == nil, policies)
    }

    private var access: [HarmlessField] {
        func among(_ names: [String]) -> @Sendable (JSONValue?) -> Bool {
            { $0?.stringValue.map(names.contains) ?? false }
        }
        let terms: Grant = grant.status.terms
        return [
            HarmlessField("serviceAccount serviceAccountName", if: among(terms.serviceAccounts)),
            HarmlessField(Self.secretNames, if: among(terms.secrets + grant.ownSecrets)),
            HarmlessField("volumes/*/persistentVolumeClaim/claimName", if: among(terms.volumes)),
        ]
    }

    private static let secretNames: String = """
        volumes/*/secret/secretName volumes/*/projected/sources/*/secret/name imagePullSecrets/*/name
        containers/*/env/*/valueFrom/secretKeyRef/name containers/*/envFrom/*/secretRef/name
        initContainers/*/env/*/valueFrom/secretKeyRef/name initContainers/*/envFrom/*/secretRef/name
        """

    /// The names that the pods of a change use, besides the service account `default`.
    package static func references(of change: TargetChange) -> (
        secrets: [String], volumes: [String], accounts: [String]
    ) {
        guard let place = UnderstoodFields.podPlaces[change.kind], let spec = change.after else { return ([], [], []) }
        let leaves: [FieldDifference] = FieldSummary.leaves(of: spec, kind: change.kind)
        func names(_ paths: String) -> [String] {
            let others = Set([HarmlessField(paths).below(place)].unlisted(among: leaves))
            return leaves.filter { !others.contains($0.path) }.compactMap { $0.to?.stringValue }.withoutRepetition
                .sorted()
        }
        return (
            names(secretNames), names("volumes/*/persistentVolumeClaim/claimName"),
            names("serviceAccountName").filter { $0 != "default" && !$0.isEmpty }
        )
    }

    private static let ofKinds: [TargetKind: [HarmlessField]] = [
        .secret: [HarmlessField("**")], .service: [HarmlessField("clusterIP clusterIPs/* publishNotReadyAddresses")],
        // Those that the API server adds to a Job, which an existing one has in its spec.
        .job: [
            HarmlessField(
                """
                selector/matchLabels/batch.kubernetes.io~1controller-uid template/metadata/labels/controller-uid
                template/metadata/labels/job-name template/metadata/labels/batch.kubernetes.io~1*
                """)
        ],
    ]

    private static let baselineCapabilities: [JSONValue] = [
        "AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD", "NET_BIND_SERVICE", "SETFCAP",
        "SETGID",
        "SETPCAP", "SETUID", "SYS_CHROOT",
    ]

    private static let identity = HarmlessField(
        "securityContext/runAsUser securityContext/runAsGroup securityContext/runAsNonRoot")

    /// Beyond what the action `Create` covers.
    private static let baseline: [HarmlessField] =
        [
            identity,
            HarmlessField(
                """
                hostname subdomain shareProcessNamespace automountServiceAccountToken securityContext/fsGroup
                securityContext/fsGroupChangePolicy securityContext/supplementalGroups/* affinity/podAffinity/**
                affinity/podAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution/**
                volumes/*/downwardAPI/** volumes/*/persistentVolumeClaim/readOnly volumes/*/secret/defaultMode
                volumes/*/secret/optional volumes/*/secret/items/** volumes/*/projected/defaultMode
                volumes/*/projected/sources/*/configMap/** volumes/*/projected/sources/*/secret/items/**
                """),
            HarmlessField("runtimeClassName", is: "nvidia"),
        ]
        + [
            identity,
            HarmlessField(
                """
                stdin stdinOnce tty securityContext/allowPrivilegeEscalation lifecycle/*/exec/command/* lifecycle/*/sleep/seconds
                env/*/valueFrom/secretKeyRef/key env/*/valueFrom/secretKeyRef/optional envFrom/*/secretRef/optional
                """),
            HarmlessField("securityContext/capabilities/add/*") { $0.map(baselineCapabilities.contains) ?? false },
        ].map { $0.below("containers/*", "initContainers/*") }
}
