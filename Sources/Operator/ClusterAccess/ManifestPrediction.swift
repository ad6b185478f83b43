import JSON

/// Finds out with dry runs what a tool such as Helm or kubectl would store for a manifest. `interlock submit` and the
/// webhook both use it, so that they plan the same writes.
package enum ManifestPrediction {
    package typealias DryRun = (JSONValue) async throws -> JSONValue

    /// - Parameter earlier: the manifest that was applied last; nil if it is unknown, or the object does not exist.
    package static func result(of manifest: JSONValue, after earlier: JSONValue?, apply: DryRun, replace: DryRun)
        async throws -> JSONValue
    {
        // A controller can write the status at any moment, which must not look like a part of the write.
        let withoutStatus: JSONValue = manifest["status"] == nil ? ["status": .null] : [:]
        let result: JSONValue = try await apply(manifest)
        guard let earlier else { return result.merging(patch: withoutStatus) }
        let pruned: JSONValue = result.removingFields(of: earlier.withoutIdentity, missingIn: manifest.withAnnotations)
        // The API server sets the defaults of the removed fields again.
        return (pruned == result ? result : try await replace(pruned)).merging(patch: withoutStatus)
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
}
