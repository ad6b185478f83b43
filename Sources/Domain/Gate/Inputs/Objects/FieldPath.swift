import InterlockAPI
import JSON

/// The steps of a path in a plan, such as `/spec/template/spec/containers/[name=web]/image`.
struct FieldPath {
    /// Unescaped.
    let steps: [String]

    init(_ path: String) {
        // Splits UTF-8 bytes, because a slash followed by a combining mark forms a single `Character` that does not
        // equal "/".
        steps = path.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false).dropFirst().map {
            String(decoding: $0, as: UTF8.self).replacing("~1", with: "/").replacing("~0", with: "~")
        }
    }

    /// The steps below a container; nil for a field outside of containers.
    var inContainer: [String]? {
        guard steps.first == "spec",
            let list = steps.firstIndex(where: { $0 == "containers" || $0 == "initContainers" }),
            steps.count > list + 2, Self.name(in: steps[list + 1]) != nil
        else { return nil }
        return Array(steps[(list + 2)...])
    }

    /// The name in a step such as `[name=web]`.
    static func name(in step: String) -> String? {
        step.hasPrefix("[name=") && step.hasSuffix("]") ? String(step.dropFirst(6).dropLast()) : nil
    }
}

extension HarmlessValue {
    /// Whether a field gets one of the values, or loses one.
    func covers(_ difference: FieldDifference) -> Bool {
        let path = FieldPath(difference.path)
        let isListed = (difference.to ?? difference.from)?.stringValue.map(values.matchesName) ?? false
        func isNamed(_ found: String?) -> Bool { found.map(NamePattern(name ?? "").matches) ?? false }
        func isOfPod(_ field: String, depth: Int = 0) -> Bool {
            path.steps.first == "spec" && path.steps.dropLast(depth).suffix(2).elementsEqual(["spec", field])
        }
        switch field {
        case .env:
            guard let steps = path.inContainer, steps.count == 3, steps[0] == "env",
                isNamed(FieldPath.name(in: steps[1]))
            else { return false }
            return steps[2] == "name" || (steps[2] == "value" && isListed)
        case .label, .annotation:
            let map = field == .label ? "labels" : "annotations"
            return path.steps.dropLast() == ["metadata", map] && isNamed(path.steps.last) && isListed
        case .imagePullSecret: return isOfPod("imagePullSecrets", depth: 2) && isListed
        case .runtimeClassName: return isOfPod("runtimeClassName") && isListed
        case .priorityClassName: return isOfPod("priorityClassName") && isListed
        }
    }
}
