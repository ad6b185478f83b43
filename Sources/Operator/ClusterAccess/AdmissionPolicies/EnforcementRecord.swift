import InterlockAPI
import JSON
import KubeCore
import Providers

/// The ConfigMap that records that certain versions of the admission policies are in force. Objects that the API server
/// created after it were created under these policies.
///
/// It is in the controller's namespace: a user who can write there can replace the controller anyway.
package struct EnforcementRecord: Sendable, Hashable {
    package static let label = "interlock.dev/admission-record"

    package let namespace: String
    package let versions: PolicyVersions

    package init(namespace: String, versions: PolicyVersions) {
        self.namespace = namespace
        self.versions = versions
    }

    /// Each set of versions has its own record, which never changes.
    package var key: ObjectKey {
        let digits = versions.digest.split(separator: ":").last ?? ""
        return ObjectKey(namespace: namespace, name: "interlock-admission-\(digits.prefix(16))")
    }

    package var reference: ResourceReference { ResourceReference(kind: .configMap, key: key) }

    private var syncAccounts: JSONValue? {
        versions.syncAccounts.isEmpty ? nil : .string(versions.syncAccounts.joined(separator: "\n"))
    }

    /// - Parameter earlier: the proof of the versions that these replaced without a break. It goes on.
    package func manifest(continuing earlier: PoliciesInForce? = nil) -> JSONValue {
        var data: JSONObject = [
            "policies": .string(versions.digest),
            "versions": .string(versions.all.map(\.line).joined(separator: "\n")),
        ]
        data["syncAccounts"] = syncAccounts
        data["proof"] = earlier.map { .string($0.digest) }
        data["since"] = earlier?.since.json
        return [
            "apiVersion": "v1", "kind": "ConfigMap",
            "metadata": [
                "name": .string(key.name), "namespace": .string(namespace),
                "labels": [
                    Self.label: "true", "app.kubernetes.io/name": "interlock", "app.kubernetes.io/part-of": "interlock",
                ],
            ],
            "immutable": true, "data": .object(data),
        ]
    }

    /// Returns nil if the ConfigMap is not this record.
    package func policiesInForce(by configMap: JSONValue) -> PoliciesInForce? {
        guard configMap[path: "data", "policies"]?.stringValue == versions.digest,
            configMap["immutable"]?.boolValue == true,
            let created = configMap[path: "metadata", "creationTimestamp"]?.stringValue.flatMap(
                Timestamp.init(parsing:))
        else { return nil }
        if let digest = configMap[path: "data", "proof"]?.stringValue,
            let since = configMap[path: "data", "since"]?.stringValue.flatMap(Timestamp.init(parsing:))
        {
            return PoliciesInForce(versions: versions, since: since, continuing: digest)
        }
        return PoliciesInForce(
            versions: versions, since: created, record: configMap[path: "metadata", "uid"]?.stringValue ?? "")
    }

    /// The proof in the record of other versions, if these versions replaced them without a break; nil otherwise.
    package func predecessor(in configMap: JSONValue) -> PoliciesInForce? {
        guard let earlier = configMap[path: "data", "versions"]?.stringValue.flatMap(PolicyVersions.init(lines:)),
            versions.directlyFollow(earlier),
            // An earlier change without an author must not be attributed to an account that was named later.
            configMap[path: "data", "syncAccounts"] == syncAccounts
        else { return nil }
        return EnforcementRecord(namespace: namespace, versions: earlier).policiesInForce(by: configMap)
    }
}
