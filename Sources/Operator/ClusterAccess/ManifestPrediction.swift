import JSON
import KubeCore

/// Finds out with dry runs what a tool such as Helm or kubectl would store for a manifest. `interlock submit` and the
/// webhook both use it, so that they plan the same writes.
package enum ManifestPrediction {
    package typealias DryRun = (JSONValue) async throws -> JSONValue

    private static let attempts: Int = 3

    /// A predicted result, and the version of the object that it starts from.
    ///
    /// A dry run sees the latest version. What others have written since `live` was read, such as the replicas of an autoscaler, would
    /// otherwise look like a part of the write.
    package static func consistent(
        startingFrom live: JSONValue?, read: () async throws -> JSONValue?,
        predict: (JSONValue?) async throws -> JSONValue
    ) async throws -> (live: JSONValue?, result: JSONValue) {
        func field(_ name: String, of object: JSONValue?) -> JSONValue? { object?[path: "metadata", name] }
        var live: JSONValue? = live
        for _ in 1..<attempts {
            let result: JSONValue = try await predict(live)
            guard live != nil, field("resourceVersion", of: result) != field("resourceVersion", of: live) else {
                return (live, result)
            }
            let latest: JSONValue? = try await read()
            // A new status leaves the generation as it is.
            if let generation = field("generation", of: live), generation == field("generation", of: latest) {
                return (live, result)
            }
            live = latest
        }
        return (live, try await predict(live))
    }

    /// - Parameters:
    ///   - earlier: the manifest whose other fields the tool removes; nil if it leaves that to a server-side apply.
    ///   - live: the object; nil if it does not exist.
    package static func result(
        of manifest: JSONValue, after earlier: JSONValue?, on live: JSONValue?, apply: DryRun, replace: DryRun
    ) async throws -> JSONValue {
        // A controller can write the status at any moment, which must not look like a part of the write.
        let withoutStatus: JSONValue = manifest["status"] == nil ? ["status": .null] : [:]
        guard let earlier, let live else { return try await apply(manifest).merging(patch: withoutStatus) }
        let result: JSONValue
        do { result = try await apply(manifest) } catch let rejection {
            // The new fields can be invalid beside the old ones, such as a second port with the same name.
            do {
                // The patch of another kind, such as a PodDisruptionBudget or a custom resource, replaces its lists.
                let merged: JSONValue =
                    try ClientSideMerge.result(of: manifest, after: earlier, on: live)
                    ?? live.merging(patch: manifest)
                    .removingFields(of: earlier.withoutIdentity, missingIn: manifest.withAnnotations)
                return try await replace(merged).merging(patch: withoutStatus)
            } catch { throw (error as? Status)?.code == 503 ? error : rejection }
        }
        let pruned: JSONValue = result.removingFields(of: earlier.withoutIdentity, missingIn: manifest.withAnnotations)
        // The API server sets the defaults of the removed fields again.
        return (pruned == result ? result : try await replace(pruned)).merging(patch: withoutStatus)
    }
}

extension JSONValue {
    /// A manifest without the fields that name its object, which no apply removes.
    var withoutIdentity: JSONValue {
        merging(patch: ["status": .null, "metadata": ["name": .null, "namespace": .null, "creationTimestamp": .null]])
    }

    /// A manifest as kubectl applies it: with its own annotation, so that it never removes the annotations of others.
    package var withAnnotations: JSONValue { merging(patch: ["metadata": ["annotations": [:]]]) }

    /// This object without what an earlier manifest had and the new one lacks, as a client-side apply removes it.
    package func removingFields(of earlier: JSONValue, missingIn new: JSONValue) -> JSONValue {
        if var members = objectValue, let earlier = earlier.objectValue {
            for (key, old) in earlier {
                members[key] = new[key].flatMap {
                    $0.isNull ? nil : members[key]?.removingFields(of: old, missingIn: $0)
                }
            }
            return .object(members)
        }
        guard let elements = arrayValue, let earlier = earlier.arrayValue, let new = new.arrayValue,
            let key = ["mountPath", "containerPort", "port", "name"].first(where: { key in
                (elements + earlier + new).allSatisfy { $0[key] != nil }
            })
        else { return self }
        return .array(
            elements.compactMap { element in
                guard let old = earlier.first(where: { $0[key] == element[key] }) else { return element }
                return new.first { $0[key] == element[key] }.map { element.removingFields(of: old, missingIn: $0) }
            })
    }

    /// What a server-side apply of `next` would remove from an object, had this manifest been applied before it.
    ///
    /// Other managers keep the fields that they have with the same value, and their elements of a list that `next` lacks.
    package func fields(takenFrom live: JSONValue?, before next: JSONValue?, named name: String = "") -> JSONValue {
        if let elements = arrayValue, ClientSideMerge.mergeKeys[name] != nil {
            return .array(
                elements.map { element in
                    func same(in list: JSONValue?) -> JSONValue? {
                        list?.arrayValue?.first {
                            ClientSideMerge.key(of: $0, in: name) == ClientSideMerge.key(of: element, in: name)
                        }
                    }
                    return element.fields(takenFrom: same(in: live), before: same(in: next), named: name)
                })
        }
        guard var members = objectValue else { return self }
        for (key, value) in members where ClientSideMerge.mergeKeys[name]?.contains(key) != true {
            let isShared: Bool = ClientSideMerge.mergeKeys[key] != nil || key == "labels" || key == "annotations"
            let stays: Bool = value == live?[key] || (isShared && next?[key] == nil)
            members[key] = stays ? nil : value.fields(takenFrom: live?[key], before: next?[key], named: key)
        }
        return .object(members)
    }
}
