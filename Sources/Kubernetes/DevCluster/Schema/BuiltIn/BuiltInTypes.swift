import CDataFiles
import JSON
import Text

/// The types of built-in kinds, parsed from the files in `CDataFiles/data/kubernetes/types`.
///
/// Each line defines a type: `Name: field type marker; …`. Lines that begin with a space continue it. `atomic` before
/// the name makes the type one value for merging. `!` after a field name makes the field required.
///
/// Types are `string`, `bytes`, `bool`, `int32`, `int64`, `number`, `time`, `microtime`, `quantity`, `int-or-string`,
/// `any`, `[element]`, `{member}`, or the name of another type, with its group as `group.Name`.
///
/// Markers are `atomic`, `set` and `map(keys)` for server-side apply, `merge`, `merge(key)` and `retainKeys` for
/// strategic merge patches, and `=default`. `={}` and `=null` describe how Kubernetes shows an unset field. A list with
/// keys may contain a key twice unless it has the marker `unique`.
struct BuiltInTypes {
    /// The types of one API group and version.
    struct Group: Sendable {
        let package: String
        let alias: String
        let text: String
    }

    static let groups: [Group] = [
        // Types that all groups share.
        Group(package: "io.k8s.apimachinery.pkg.apis.meta.v1", alias: "meta", text: String(embedded: il_types_meta())),
        Group(package: "io.k8s.api.core.v1", alias: "core", text: String(embedded: il_types_core())),
        // The types of a pod, except its volumes.
        Group(package: "io.k8s.api.core.v1", alias: "core", text: String(embedded: il_types_pod())),
        Group(package: "io.k8s.api.core.v1", alias: "core", text: String(embedded: il_types_volumes())),
        Group(package: "io.k8s.api.apps.v1", alias: "apps", text: String(embedded: il_types_apps())),
        // Only the types of the `scale` subresource.
        Group(
            package: "io.k8s.api.autoscaling.v1", alias: "autoscaling", text: String(embedded: il_types_autoscaling())),
        Group(package: "io.k8s.api.rbac.v1", alias: "rbac", text: String(embedded: il_types_rbac())),
        Group(package: "io.k8s.api.events.v1", alias: "events", text: String(embedded: il_types_events())),
        Group(
            package: "io.k8s.api.coordination.v1", alias: "coordination",
            text: String(embedded: il_types_coordination())),
        // CustomResourceDefinitions.
        Group(
            package: "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1", alias: "crd",
            text: String(embedded: il_types_extensions())),
        Group(package: "io.k8s.api.batch.v1", alias: "batch", text: String(embedded: il_types_batch())),
        Group(package: "io.k8s.api.networking.v1", alias: "networking", text: String(embedded: il_types_networking())),
        Group(package: "io.k8s.api.policy.v1", alias: "policy", text: String(embedded: il_types_policy())),
        Group(package: "io.k8s.api.discovery.v1", alias: "discovery", text: String(embedded: il_types_discovery())),
        Group(package: "io.k8s.api.scheduling.v1", alias: "scheduling", text: String(embedded: il_types_scheduling())),
    ]

    /// Keyed by the full name, such as `io.k8s.api.core.v1.Pod`.
    private(set) var schemas: [String: StructuralSchema] = [:]
    /// Errors in the text. A test checks that there are none.
    private(set) var errors: [String] = []

    private var lines: [String: (package: String, text: Substring, isAtomic: Bool)] = [:]
    private var packages: [String: String] = [:]
    private var pending: Set<String> = []

    init(_ groups: [Group] = BuiltInTypes.groups) {
        for group in groups {
            packages[group.alias] = group.package
            for line in Self.joined(group.text) { declare(line, in: group) }
        }
        for name in lines.keys.sorted() { _ = schema(named: name) }
    }

    private static func joined(_ text: String) -> [String] {
        var result: [String] = []
        for line in text.split(separator: "\n") {
            if line.first == " ", let last = result.indices.last {
                result[last] += " " + line.drop { $0 == " " }
            } else {
                result.append(String(line))
            }
        }
        return result
    }

    private mutating func declare(_ line: String, in group: Group) {
        let parts = line.split(separator: ":", maxSplits: 1)
        // A type without known fields accepts every value.
        guard (1...2).contains(parts.count), let name = parts[0].split(separator: " ").last else {
            errors.append("no type in \"\(line)\"")
            return
        }
        lines["\(group.package).\(name)"] = (group.package, parts.dropFirst().last ?? "", parts[0].hasPrefix("atomic "))
    }

    private mutating func schema(named name: String) -> StructuralSchema {
        if let schema = schemas[name] { return schema }
        guard let line = lines[name], pending.insert(name).inserted else {
            errors.append("no type \(name), or it holds itself")
            return .anything
        }
        var schema = StructuralSchema(type: .object)
        schema.definitionName = name
        schema.description = Self.descriptions[Self.short(name)] ?? ""
        schema.mapType = line.isAtomic ? .atomic : nil
        if line.text.isEmpty { schema.preservesUnknownFields = true }
        for field in line.text.split(separator: ";") {
            var words = field.split(separator: " ")
            guard words.count >= 2 else {
                errors.append("no field in \"\(field)\" of \(name)")
                continue
            }
            let isRequired = words[0].hasSuffix("!")
            let key = String(isRequired ? words[0].dropLast() : words[0])
            var member = type(words[1], in: line.package)
            words.removeFirst(2)
            member.allowsDuplicates = true
            for marker in words { annotate(&member, with: marker, in: name) }
            if member.type == .array, member.listType == nil, member.patchStrategies.contains(.merge) {
                member.listType = member.patchMergeKey == nil ? .set : .map
                member.listMapKeys = member.patchMergeKey.map { [$0] } ?? []
            }
            if let description = Self.descriptions["\(Self.short(name)).\(key)"] ?? Self.descriptions[".\(key)"] {
                member.description = description
            }
            schema.properties[key] = member
            if isRequired { schema.validation.required.append(key) }
        }
        pending.remove(name)
        schemas[name] = schema
        return schema
    }

    /// The type name without its package.
    private static func short(_ name: String) -> String {
        String(name.split(separator: ".").last ?? "")
    }

    private mutating func type(_ text: Substring, in package: String) -> StructuralSchema {
        if text.first == "[" || text.first == "{" {
            let inner = type(text.dropFirst().dropLast(), in: package)
            var schema = StructuralSchema(type: text.first == "[" ? .array : .object)
            if text.first == "[" { schema.items = inner } else { schema.additionalProperties = inner }
            return schema
        }
        if let scalar = Self.scalar(text) { return scalar }
        let parts = text.split(separator: ".")
        guard parts.count == 2 else { return schema(named: "\(package).\(text)") }
        return schema(named: "\(packages[String(parts[0])] ?? "").\(parts[1])")
    }

    private static func scalar(_ text: Substring) -> StructuralSchema? {
        func scalar(_ type: StructuralSchema.ValueType, _ format: String? = nil) -> StructuralSchema {
            var schema = StructuralSchema(type: type)
            schema.validation.format = format
            return schema
        }
        switch text {
        case "string": return scalar(.string)
        case "bytes": return scalar(.string, "byte")
        case "bool": return scalar(.boolean)
        case "int32", "int64": return scalar(.integer, String(text))
        case "number": return scalar(.number)
        case "time", "microtime":
            var schema = scalar(.string, "date-time")
            schema.definitionName = metaPackage + (text == "time" ? ".Time" : ".MicroTime")
            return schema
        case "quantity":
            // Accepts a string or a number.
            var schema = StructuralSchema.anything
            schema.definitionName = "io.k8s.apimachinery.pkg.api.resource.Quantity"
            return schema
        case "int-or-string":
            var schema = StructuralSchema()
            schema.isIntOrString = true
            schema.definitionName = "io.k8s.apimachinery.pkg.util.intstr.IntOrString"
            return schema
        case "any": return .anything
        default: return nil
        }
    }

    static let metaPackage = "io.k8s.apimachinery.pkg.apis.meta.v1"

    private mutating func annotate(_ schema: inout StructuralSchema, with marker: Substring, in name: String) {
        let arguments = marker.drop { $0 != "(" }.dropFirst().dropLast().split(separator: ",").map(String.init)
        switch marker.prefix(while: { $0 != "(" }) {
        case "atomic" where schema.type == .object: schema.mapType = .atomic
        case "atomic": schema.listType = .atomic
        case "set": schema.listType = .set
        case "map":
            schema.listType = .map
            schema.listMapKeys = arguments
        case "merge":
            schema.patchStrategies.insert(.merge)
            schema.patchMergeKey = arguments.first
        case "retainKeys": schema.patchStrategies.insert(.retainKeys)
        case "unique": schema.allowsDuplicates = false
        case let word where word.hasPrefix("="):
            let text = String(marker.dropFirst())
            schema.defaultValue = (try? JSONValue(parsing: text)) ?? .string(text)
        default: errors.append("no marker \"\(marker)\" of \(name)")
        }
    }
}
