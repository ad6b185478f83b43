import JSON

/// Finds out with dry runs what a tool such as Helm or kubectl would store for a manifest. `interlock submit` and the
/// webhook both use it, so that they plan the same writes.
package enum ManifestPrediction {
    package typealias DryRun = (JSONValue) async throws -> JSONValue

    /// - Parameters:
    ///   - earlier: the manifest whose other fields the tool removes; nil if it leaves that to a server-side apply.
    ///   - live: the object; nil if it does not exist.
    package static func result(
        of manifest: JSONValue, after earlier: JSONValue?, on live: JSONValue?, apply: DryRun, replace: DryRun
    ) async throws -> JSONValue {
        // A controller can write the status at any moment, which must not look like a part of the write.
        let withoutStatus: JSONValue = manifest["status"] == nil ? ["status": .null] : [:]
        guard let earlier, let live else { return try await apply(manifest).merging(patch: withoutStatus) }
        func pruned(_ object: JSONValue) -> JSONValue {
            object.removingFields(of: earlier.withoutIdentity, missingIn: manifest.withAnnotations)
        }
        let result: JSONValue
        do { result = try await apply(manifest) } catch let rejection {
            // The new fields can be invalid beside the old ones, such as a second port with the same name.
            let merged: JSONValue = pruned(live).applying(manifest)
            do { return try await replace(merged).merging(patch: withoutStatus) } catch { throw rejection }
        }
        // The API server sets the defaults of the removed fields again.
        let rest: JSONValue = pruned(result)
        return (rest == result ? result : try await replace(rest)).merging(patch: withoutStatus)
    }
}

extension JSONValue {
    /// A manifest without the fields that name its object, which no apply removes.
    fileprivate var withoutIdentity: JSONValue {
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
            let key = Self.mergeKey(of: elements + earlier + new)
        else { return self }
        return .array(
            elements.compactMap { element in
                guard let old = earlier.first(where: { $0[key] == element[key] }) else { return element }
                return new.first { $0[key] == element[key] }.map { element.removingFields(of: old, missingIn: $0) }
            })
    }

    /// This object with the fields of a manifest, as a strategic merge patch adds them.
    fileprivate func applying(_ manifest: JSONValue) -> JSONValue {
        if var members = objectValue, let new = manifest.objectValue {
            for (key, value) in new { members[key] = value.isNull ? nil : members[key]?.applying(value) ?? value }
            // A strategy keeps only the fields that the manifest names.
            if new["type"] == "Recreate" { members["rollingUpdate"] = new["rollingUpdate"] }
            return .object(members)
        }
        guard let elements = arrayValue, let new = manifest.arrayValue, let key = Self.mergeKey(of: elements + new)
        else { return manifest }
        let named: [JSONValue] = new.map { value in elements.first { $0[key] == value[key] }?.applying(value) ?? value }
        return .array(named + elements.filter { element in !new.contains { $0[key] == element[key] } })
    }

    /// This manifest without the fields that an object has with the same value.
    package func withoutFields(equalIn object: JSONValue?) -> JSONValue {
        guard let members = objectValue else { return self }
        return .object(
            JSONObject(
                members.filter { $0.value != object?[$0.key] }.map {
                    ($0.key, $0.value.withoutFields(equalIn: object?[$0.key]))
                }))
    }

    /// The field by which Kubernetes matches the elements of a list; nil if it replaces the list.
    private static func mergeKey(of elements: [JSONValue]) -> String? {
        ["mountPath", "containerPort", "port", "name"].first { key in elements.allSatisfy { $0[key] != nil } }
    }
}
