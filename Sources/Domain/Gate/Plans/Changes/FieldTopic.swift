import InterlockAPI
import JSON

/// Describes the fields of a change with familiar names: `image (web:1 → web:2), env and volumes`.
///
/// Agents control field names and values, so any that could be mistaken for part of the sentence is omitted.
package enum FieldTopic {
    private static let maximumNamed: Int = 4
    /// The fields whose values are short enough to show next to their names.
    private static let withValues: Set<String> = [
        "image", "model", "riskClass", "enabled", "gpuClass", "instanceType", "gpusPerNode", "capacityType", "region",
        "floor", "ceiling", "lease", "retireAfterIdle", "replicas", "minReplicas", "maxReplicas", "serviceAccountName",
        "suspend", "encryption",
    ]

    /// Nil without differences. If there are too many to name, the harmful ones are named.
    ///
    /// - Parameter harmful: paths, the most harmful first.
    package static func list(_ differences: [FieldDifference], of kind: TargetKind, first harmful: [String]) -> String?
    {
        let fields = Dictionary(grouping: differences) { name(of: $0.path, in: kind) }
        let names = (harmful + differences.map(\.path)).map { name(of: $0, in: kind) }.withoutRepetition
            .filter { fields[$0] != nil }
        return list(names) { topic in
            if topic == "resources", let text = amounts(fields[topic] ?? [], of: kind) { return text }
            if topic == "env", kind != .configMap, let names = variables(fields[topic] ?? []) {
                return "env (\(names))"
            }
            guard kind != .configMap, withValues.contains(topic), let only = fields[topic], only.count == 1,
                kind.isOwn || kind == .cloudResource || OpenFields.contain(pointer: only[0].path, of: kind),
                let from = word(only[0].from), let to = word(only[0].to)
            else { return topic }
            if topic == "image", let (old, new) = tags(from, to) { return "image tag (\(old) → \(new))" }
            return "\(topic) (\(only[0].from == nil ? "" : "\(from) → ")\(to))"
        }
    }

    /// `memory (512Mi → 768Mi)`; nil unless only existing amounts of CPU and memory change.
    private static func amounts(_ fields: [FieldDifference], of kind: TargetKind) -> String? {
        let texts = fields.compactMap { field -> String? in
            guard let name = FieldPath(field.path).steps.last, ["cpu", "memory"].contains(name), field.from != nil,
                OpenFields.contain(pointer: field.path, of: kind), let from = word(field.from), let to = word(field.to)
            else { return nil }
            return "\(name) (\(from) → \(to))"
        }
        var distinct = texts.withoutRepetition
        if distinct.count == 2, fields.count == 2, Set(fields.map { FieldPath($0.path).steps.last }).count == 1 {
            distinct = zip(texts, fields).map {
                $0.replacing(" (", with: $1.path.contains("/limits/") ? " limit (" : " request (")
            }
        }
        return texts.count == fields.count && (1...2).contains(distinct.count) ? distinct.joined(separator: ", ") : nil
    }

    /// The names of the environment variables, without their values; nil if one is unusual, or there are many.
    private static func variables(_ fields: [FieldDifference]) -> String? {
        let names: [String] = fields.compactMap {
            FieldPath($0.path).inContainer?.dropFirst().first.flatMap(FieldPath.name)
        }.withoutRepetition
        return (1...3).contains(names.count) && names.allSatisfy(\.isPlainName) ? names.joined(separator: ", ") : nil
    }

    /// Only the names.
    package static func list(paths: [String], of kind: TargetKind) -> String? {
        // A kind without a spec is judged with an empty one, and the API server adds the other two to each claim.
        let implied: [String] = ["/spec"] + (kind == .claim ? ["/spec/volumeMode", "/metadata/finalizers/0"] : [])
        let written: [String] = paths.filter { !implied.contains($0) }
        return list((written.isEmpty ? paths : written).map { name(of: $0, in: kind) }.withoutRepetition) { $0 }
    }

    private static func list(_ names: [String], text: (String) -> String) -> String? {
        let named = names.count > maximumNamed + 1 ? maximumNamed : names.count
        let rest = named < names.count ? ["\(names.count - named) more fields"] : []
        return names.isEmpty ? nil : (names.prefix(named).map(text) + rest).inWords
    }

    /// Nil unless two images differ only in their tags. A colon before a slash belongs to the registry.
    private static func tags(_ one: String, _ other: String) -> (Substring, Substring)? {
        guard let colon = one.lastIndex(of: ":"), !one.contains("@"), other.hasPrefix(one[...colon]) else { return nil }
        let tags = (one[colon...].dropFirst(), other.dropFirst(one[...colon].count))
        return (tags.0 + tags.1).contains { "/:@".contains($0) } ? nil : tags
    }

    private static func name(of path: String, in kind: TargetKind) -> String {
        let all = path.split(separator: "/")
        var steps = all.dropFirst()
        if let first = all.first, first != kind.contentField, first != "spec" {
            let field = first == "metadata" ? steps.first ?? first : first
            return field.isPlainName ? String(field) : "a field"
        }
        if kind == .configMap { return steps.first.map { $0.isPlainName ? "key \($0)" : "a key" } ?? "data" }
        if !kind.isOwn {
            while steps.count > 2, ["template", "jobTemplate"].contains(steps.first) {
                if steps.dropFirst().first == "metadata" { return "pod metadata" }
                steps = steps.dropFirst(steps.dropFirst().first == "spec" ? 2 : 1)
            }
            if steps.first == "containers", steps.count > 2 { steps = steps.dropFirst(2) }
        }
        return steps.first.map { $0.isPlainName ? String($0) : "a field" } ?? "other fields"
    }

    private static func word(_ value: JSONValue?) -> String? {
        switch value {
        case nil: "none"
        case .string(let text)?: text.isPlainName ? text : nil
        case .integer(let number)?: "\(number)"
        case .bool(let flag)?: "\(flag)"
        default: nil
        }
    }
}

extension StringProtocol {
    /// Whether it is one short word of the characters that names of objects, models and images have.
    var isPlainName: Bool {
        (1...100).contains(utf8.count)
            && unicodeScalars.allSatisfy { scalar in
                ("a"..."z").contains(scalar) || ("A"..."Z").contains(scalar) || ("0"..."9").contains(scalar)
                    || "-_./:@".unicodeScalars.contains(scalar)
            }
    }
}

extension [String] {
    /// `a, b and c`.
    package var inWords: String {
        guard let last, count > 1 else { return first ?? "" }
        return dropLast().joined(separator: ", ") + " and " + last
    }
}

extension TargetKind {
    /// As sentences name it: `pool`, `agent`, `Deployment`.
    package var noun: String {
        switch self {
        case .gpuNodePool: "pool"
        case .agentConfig: "agent"
        case .cloudResource: "resource"
        default: name
        }
    }
}
