import InterlockAPI
import JSON

extension AdmittedTarget {
    /// The digest of the fields that the change sets, as it is compared with the stored ones.
    package func digest(of content: JSONValue) -> String {
        // Version 0.4.0 stored digests that include the allocated node ports, and what a reloader has written.
        let whole: String = ContentDigest.sha256(
            .object(EarlierValues.values(of: spec ?? [:], in: content.objectValue ?? [:])))
        return [after, earlierDigest].contains(whole)
            ? whole : EarlierValues.digest(of: spec ?? [:], in: content, kind: kind)
    }
}

extension EarlierValues {
    /// Small enough that one status can store the values for all changes of a task.
    private static let maximumBytes = 16 << 10

    /// The values that the fields of `change` have in `spec`; nil if they are too long.
    public init?(of change: JSONObject, in spec: JSONValue, digest: String, owners: [JSONObject] = []) {
        let values = Self.values(of: change, in: spec.objectValue ?? [:])
        func size(_ value: JSONValue) -> Int { value.text().utf8.count }
        guard size(.object(values)) <= Self.maximumBytes else { return nil }
        // If the owners do not fit, they are dropped. A rollback can still restore the values.
        let isShort = size(.array(owners.map(JSONValue.object))) <= Self.maximumBytes
        self.init(spec: values, digest: digest, owners: isShort ? owners : [])
    }

    /// A server-side apply removes the fields that it no longer names, so a field without a value is left out.
    public static func values(of change: JSONObject, in spec: JSONObject) -> JSONObject {
        var values = JSONObject()
        for (key, new) in change {
            guard let old = spec[key] else { continue }
            // Kubernetes replaces these maps as a whole, so the change also removes the keys that it does not name.
            let isAtomic: Bool = key == "nodeSelector" || key == "selector"
            guard !isAtomic, case .object(let newMembers) = new, case .object(let oldMembers) = old else {
                values[key] = old
                continue
            }
            let members = self.values(of: newMembers, in: oldMembers)
            if !members.isEmpty { values[key] = .object(members) }
        }
        return values
    }

    /// The digest of those values, which is the same for a write and its dry run.
    package static func digest(of change: JSONObject, in spec: JSONValue, kind: TargetKind) -> String {
        var spec: JSONValue = WrittenContent.withoutNodePorts(spec, of: kind, otherThanIn: [.object(change)])
        // The list of containers counts as one value, and a reloader writes into it, often in response to another step of the task.
        if IncidentalValues.occur(in: kind), let template = change["template"],
            IncidentalValues.withoutReloads(template) == template
        {
            spec["template"] = spec["template"].map(IncidentalValues.withoutReloads)
        }
        return ContentDigest.sha256(.object(values(of: change, in: spec.objectValue ?? [:])))
    }

    /// A merge patch that restores the values after `changed` was applied. Fields that had no value are removed.
    public func patch(over changed: JSONObject) -> JSONObject { patch(over: changed, in: [:]) }

    /// The same for a target with this content. An object to which the change only added fields keeps its other ones.
    package func patch(over changed: JSONObject, in live: JSONValue) -> JSONObject {
        Self.patch(to: spec, over: changed, in: live)
    }

    private static func patch(to earlier: JSONObject, over changed: JSONObject, in live: JSONValue?) -> JSONObject {
        var patch = earlier
        for (key, new) in changed {
            // Kubernetes fills it with defaults, and rejects it beside another strategy.
            let isForbidden: Bool = key == "rollingUpdate" && earlier["type"] ?? "RollingUpdate" != "RollingUpdate"
            switch (earlier[key], new) {
            case (nil, .object(let new)) where !isForbidden && hasFields(live?[key], besides: new):
                patch[key] = .object(Self.patch(to: [:], over: new, in: live?[key]))
            case (nil, _): patch[key] = .null
            case (.object(let old)?, .object(let new)):
                patch[key] = .object(Self.patch(to: old, over: new, in: live?[key]))
            default: break
            }
        }
        return patch
    }

    private static func hasFields(_ live: JSONValue?, besides changed: JSONObject) -> Bool {
        (live?.objectValue ?? [:]).contains { key, value in
            guard let new = changed[key] else { return true }
            return new.objectValue.map { hasFields(value, besides: $0) } ?? false
        }
    }
}
