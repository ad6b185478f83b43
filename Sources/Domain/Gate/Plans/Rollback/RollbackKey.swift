import Cryptography
import InterlockAPI
import JSON
import Text

/// The key with which a task encrypts the earlier values of its target.
///
/// The key is in an annotation of the target. So the values can be read by the users who can read both the task and the
/// target, and Interlock needs no store and no permission of its own for them.
package struct RollbackKey: Sendable {
    package static let annotation = InterlockGroup.name + "/rollback-key"

    private let bytes: [UInt8]

    package init() { bytes = SealedBox.newKey() }

    /// Nil if the annotations have no valid key.
    package init?(in annotations: [String: String]) {
        guard let bytes = annotations[Self.annotation].flatMap({ Base64.decode($0.utf8) }),
            bytes.count == SealedBox.keyLength
        else { return nil }
        self.bytes = bytes
    }

    package var text: String { Base64.encode(bytes) }

    package func seal(_ values: JSONObject) -> String? {
        SealedBox.seal(JSONValue.object(values).bytes(), key: bytes).map { Base64.encode($0) }
    }

    fileprivate func open(_ data: String) -> JSONObject? {
        guard let box = Base64.decode(data.utf8), let plain = SealedBox.open(box, key: bytes) else { return nil }
        do {
            return try JSONValue(parsing: String(decoding: plain, as: UTF8.self)).objectValue
        } catch {
            return nil
        }
    }
}

extension AdmittedTarget {
    /// Takes the earlier values out if they can be secret. They are sealed just before the change is written.
    package mutating func withholdEarlierValues() {
        guard let values = earlier, !HiddenValues(in: .object(values.spec), of: kind, requested: nil).isEmpty
        else { return }
        var withheld = SealedValues()
        withheld.digest = values.digest
        withheld.owners = values.owners
        sealed = withheld
        earlier = nil
    }

    /// With `earlier` from the sealed values, if the target's annotations have their key. Never store the result.
    package func unsealed(with annotations: [String: String]) -> AdmittedTarget {
        guard let sealed, let data = sealed.data, let values = RollbackKey(in: annotations)?.open(data),
            ContentDigest.sha256(.object(values)) == sealed.digest || digest(of: .object(values)) == sealed.digest
        else { return self }
        var target = self
        target.earlier = EarlierValues(spec: values, digest: sealed.digest, owners: sealed.owners)
        return target
    }
}

extension TaskAdmission {
    /// The admission as it was decided, without the sealed data that is added afterward.
    package var withoutSealedData: TaskAdmission {
        var admission = self
        for index in targets.indices { admission.targets[index].sealed?.data = nil }
        return admission
    }
}
