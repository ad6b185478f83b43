import Cryptography
import InterlockAPI
import JSON
import KubeCore
import Text

/// Keeps the values of a write from the users who can read its task, but not its target. See
/// `docs/contributing/decisions/0045`.
///
/// The key comes from the target itself: from its UID, which the task withholds, and from its content. A refused write
/// therefore changes nothing, and whoever can read the target needs no further permission.
extension RequestedWrite {
    /// Stands in for a target that does not exist yet. Kubernetes puts this ConfigMap into every namespace.
    package static let keyHolderOfCreations: String = "kube-root-ca.crt"

    /// The patch with placeholders for the values that can be secret.
    var maskedPatch: [JSONObject] {
        patch.map { operation in
            var operation = operation
            let path: [String] = OpenFields.allSteps(of: operation["path"]?.stringValue ?? "")
            operation["value"] = operation["value"].map { OpenFields.masking($0, at: path, of: target.kind) }
            return operation
        }
    }

    package var hasSecretValues: Bool { maskedPatch != patch }

    /// The write as everybody may see it. It cannot be planned.
    package var masked: RequestedWrite {
        var write = self
        write.patch = maskedPatch
        return write
    }

    /// The write for a task.
    ///
    /// - Parameter holder: the target, or for a creation the ConfigMap `keyHolderOfCreations`.
    package func sealed(for holder: JSONValue) -> RequestedWrite {
        guard hasSecretValues else { return self }
        let content: JSONValue = WrittenContent.of(holder, kind: target.kind)
        let plain: JSONValue = .array(patch.map(JSONValue.object))
        var holderKeys: [[UInt8]] = [key(of: holder, with: content)]
        // Readers must still be able to see the change, and to commit it to Git, after it was made.
        if verb == .update, let after = ObjectWrite.applying(patch, to: content) {
            holderKeys.append(key(of: holder, with: after))
        }
        // The same write gives the same task, so that a repeated command finds it.
        let patchKey: [UInt8] = AuthenticationCode.sha256(plain.canonicalBytes(), secret: holderKeys[0])
        func seal(_ bytes: [UInt8], with key: [UInt8]) -> String {
            Base64.encode(SealedBox.seal(bytes, key: key, isRepeatable: true) ?? [])
        }
        var box = SealedPatch()
        box.data = seal(plain.bytes(), with: patchKey)
        box.keys = holderKeys.map { seal(patchKey, with: $0) }
        var write = masked
        write.sealed = box
        return write
    }

    /// The write with its whole patch; nil if `holder` does not have the key.
    package func opened(with holder: JSONValue?) -> RequestedWrite? {
        guard let sealed else { return self }
        guard let holder else { return nil }
        func open(_ text: String, with key: [UInt8]) -> [UInt8]? {
            Base64.decode(text.utf8).flatMap { SealedBox.open($0, key: key) }
        }
        let holderKey: [UInt8] = key(of: holder, with: WrittenContent.of(holder, kind: target.kind))
        guard let patchKey = sealed.keys.compactMap({ open($0, with: holderKey) }).first,
            let plain = open(sealed.data, with: patchKey)
        else { return nil }
        var write = self
        write.sealed = nil
        do { write.patch = try [JSONObject](json: JSONValue(parsing: plain)) } catch { return nil }
        // A requester writes both forms, and must not show readers and rules one patch while it asks for another.
        return write.maskedPatch == patch ? write : nil
    }

    private func key(of holder: JSONValue, with content: JSONValue) -> [UInt8] {
        // Autoscalers move the replicas, and the time of a restart is not known in advance.
        var content = WrittenContent.setting(restartTime: nil, in: content)
        content["spec"]?["replicas"] = nil
        let metadata: JSONValue? = holder["metadata"]
        let material: JSONValue = [
            "the key of a write", metadata?["uid"] ?? .null, metadata?["creationTimestamp"] ?? .null,
            verb == .create ? .null : content,
        ]
        return Digest.sha256(material.canonicalBytes())
    }
}
