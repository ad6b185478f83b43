import JSON
import KubeCore

/// Processes manifests as an API server would, without a server: unknown fields, defaults, validation, and server-side
/// apply.
public struct ManifestSchemas: Sendable {
    /// A manifest in the form in which the API server would store it.
    public struct Reading: Sendable {
        /// With defaults, without unknown fields.
        public var object: JSONValue
        /// The API server's errors; empty if it would accept the object.
        public var faults: [Status.Cause]
    }

    private struct Name: Hashable {
        var apiVersion: String
        var kind: String
    }

    private struct Known: Sendable {
        var schema: StructuralSchema
        /// Nil if the schema has no CEL rules.
        var rules: RuleTree?
    }

    private let schemas: [Name: Known]

    /// - Parameter definitions: CustomResourceDefinitions. Versions that are not served or are invalid are ignored.
    public init(definitions: [JSONValue]) {
        var schemas: [Name: Known] = [:]
        for resource in definitions.flatMap(CustomResources.resources) {
            schemas[Name(apiVersion: resource.kind.apiVersion, kind: resource.kind.kind)] = Known(
                schema: resource.schema, rules: resource.ruleTree)
        }
        self.schemas = schemas
    }

    /// Nil if no definition matches `apiVersion` and `kind`.
    public func read(_ object: JSONValue) -> Reading? {
        guard let known = known(of: object) else { return nil }
        let pruned = known.schema.pruning(object)
        let unknown = pruned.unknownFields.map(Status.Cause.unknownField)
        let value = known.schema.settingDefaults(in: pruned.value)
        var faults = unknown + known.schema.violations(in: value).map(Self.explainingFraction)
        // Like the API server, checks CEL rules only for objects that are valid otherwise.
        if faults.isEmpty, let rules = known.rules {
            faults = RuleEvaluation.evaluate(rules, value, replacing: nil).causes
        }
        return Reading(object: value, faults: faults)
    }

    /// Adds the fix to the API server's error for a fraction in a field that takes an integer or a string.
    private static func explainingFraction(_ fault: Status.Cause) -> Status.Cause {
        guard fault.message.hasSuffix(#"must be of type integer,string: "number""#) else { return fault }
        var explained = fault
        explained.message += #"; Kubernetes requires quotes around a number with a fraction, such as "12.5""#
        return explained
    }

    /// `live` after a server-side apply of `applied`. No field is removed.
    public func merge(_ applied: JSONValue, into live: JSONValue) -> JSONValue {
        FieldMerge.merge(live, applied, schema: known(of: live)?.schema) ?? live
    }

    private func known(of object: JSONValue) -> Known? {
        guard let apiVersion = object["apiVersion"]?.stringValue, let kind = object["kind"]?.stringValue else {
            return nil
        }
        return schemas[Name(apiVersion: apiVersion, kind: kind)]
    }
}
