import Cryptography
import InterlockAPI
import JSON
import KubeCore
import Text

/// Encrypts the previous value of a hidden field, so that only a reader of the target can roll it back.
///
/// The key comes from the target's UID and from the value that the write stored. Unlike the key of a task's write, it
/// survives other people's changes to other fields. It can be easier to guess, so `RecordedWrite.locked` adds a second
/// key that readers of the record do not have. See `docs/contributing/decisions/0045`.
struct FieldSeal {
    let target: JSONValue
    let steps: [String]

    func seal(_ field: ChangedField) -> JSONValue {
        let box: [UInt8]? = SealedBox.seal(Self.optional(field.before).bytes(), key: key(for: field.after))
        return [.string(Base64.encode(box ?? [])), mark(of: field.before)]
    }

    /// Nil unless the field still has the value that was written.
    func open(_ sealed: JSONValue, seeing current: JSONValue?, position: Int?) -> ChangedField? {
        guard let box = sealed[0]?.stringValue.flatMap({ Base64.decode($0.utf8) }),
            let plain = SealedBox.open(box, key: key(for: current))
        else { return nil }
        do {
            return ChangedField(
                steps: steps, before: try JSONValue(parsing: plain)[0], after: current, position: position)
        } catch { return nil }
    }

    func isPrevious(_ current: JSONValue?, in sealed: JSONValue) -> Bool { sealed[1] == mark(of: current) }

    private func mark(of value: JSONValue?) -> JSONValue {
        .string(Base64.encode(Array(Digest.sha256(key(for: value)).prefix(12))))
    }

    private func key(for value: JSONValue?) -> [UInt8] {
        Self.key(["the key of a field", steps.json, Self.optional(value)], of: target)
    }

    private static func optional(_ value: JSONValue?) -> JSONValue { value.map { [$0] } ?? [] }

    fileprivate static func key(_ purpose: JSONValue, of object: JSONValue?) -> [UInt8] {
        let metadata: JSONValue? = object?["metadata"]
        let material: JSONValue = [purpose, metadata?["uid"] ?? .null, metadata?["creationTimestamp"] ?? .null]
        return Digest.sha256(material.canonicalBytes())
    }
}

extension RecordedWrite {
    package struct KeyHolder: Sendable, Hashable {
        package let kind: ResourceKind
        package let key: ObjectKey
    }

    /// The kinds that Kubernetes' role `view` can read.
    private static let viewable: [String: Set<String>] = [
        "": [
            "ConfigMap", "Endpoints", "PersistentVolumeClaim", "Pod", "ReplicationController", "Service",
            "ServiceAccount",
        ],
        "apps": ["DaemonSet", "Deployment", "ReplicaSet", "StatefulSet"], "batch": ["CronJob", "Job"],
        "autoscaling": ["HorizontalPodAutoscaler"], "policy": ["PodDisruptionBudget"],
        "networking.k8s.io": ["Ingress", "NetworkPolicy"],
    ]

    /// The objects whose UIDs make the second key. No event has those, and none of Interlock's roles for people can read them.
    ///
    /// Every built-in role that reads the ServiceAccount also reads the kinds of `view`. The other kinds add an object that only
    /// administrators of the cluster can read.
    package func keyHolders(in namespace: String) -> [KeyHolder] {
        let account = KeyHolder(
            kind: TargetKind(group: "", name: "ServiceAccount").inVersion1,
            key: ObjectKey(namespace: namespace, name: "default"))
        let definition = KeyHolder(
            kind: .customResourceDefinition, key: ObjectKey(name: VerdictRecord.kind.qualifiedPlural))
        return Self.viewable[kind.group]?.contains(kind.name) == true ? [account] : [account, definition]
    }

    /// Nil unless all of them were read.
    package func keyHolders(in namespace: String, among objects: [KeyHolder: JSONValue]) -> [JSONValue]? {
        let found: [JSONValue?] = keyHolders(in: namespace).map { objects[$0] }
        return found.allSatisfy { $0 != nil } ? found.compactMap(\.self) : nil
    }

    var keyHolderTitles: [String] { keyHolders(in: "").map { "the \($0.kind.kind) \($0.key.name)" } }

    /// The write as a record stores it.
    ///
    /// - Parameter holders: the objects `keyHolders`; nil if one is missing or cannot be read. The hidden
    ///   values are then left out.
    package func locked(with holders: [JSONValue]?) -> RecordedWrite {
        var write: RecordedWrite = self
        if sealed != nil, holders == nil {
            write.sealed = nil
            write.omission = "the controller could not read \(keyHolderTitles.joined(separator: " or "))"
            return write
        }
        write.sealed = sealed.flatMap { SealedBox.seal(Array($0.utf8), key: Self.key(of: holders)) }.map {
            Base64.encode($0)
        }
        return write
    }

    /// The sealed fields by their paths; nil if the holders do not have the key.
    func unlocked(with holders: [JSONValue]?) -> JSONValue? {
        guard let sealed else { return [:] }
        guard let box = Base64.decode(sealed.utf8),
            let plain = SealedBox.open(box, key: Self.key(of: holders))
        else { return nil }
        do { return try JSONValue(parsing: plain) } catch { return nil }
    }

    private static func key(of holders: [JSONValue]?) -> [UInt8] {
        Digest.sha256((holders ?? []).flatMap { FieldSeal.key("the key of a record", of: $0) })
    }
}
