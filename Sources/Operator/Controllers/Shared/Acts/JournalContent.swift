import Gate
import InterlockAPI
import JSON

/// Redacts objects for the journal: prompts and possible secrets are recorded only as digests.
///
/// A journal is copied to places that the API server does not protect. Values are replaced individually and the
/// structure is kept, so that `replay` finds the same diff as the gate did.
enum JournalContent {
    /// How a value is treated, based on its path.
    private indirect enum Place: Equatable {
        case open
        case hidden
        /// A map of labels, whose keys are chosen freely and mean nothing.
        case labels
        /// An entry of such a map. `otherwise` applies if the value turns out not to be a label.
        case label(otherwise: Place)
        /// A list of names with values, such as a container's `env`.
        case variables
        case variable

        private static let secrets: Set = ["text", "data", "binaryData", "stringData", "args", "command", "patch"]

        func member(_ name: String) -> Place {
            switch self {
            case .open:
                if Self.secrets.contains(name) { return .hidden }
                if name == "env" || name == "httpHeaders" { return .variables }
                let lowered = name.lowercased()
                return lowered.hasSuffix("labels") || lowered.hasSuffix("selector") ? .labels : .open
            case .labels: return .label(otherwise: Place.open.member(name))
            case .label(let otherwise): return otherwise.member(name)
            case .variable: return name == "name" || name == "valueFrom" ? .open : .hidden
            case .hidden, .variables: return .hidden
            }
        }

        var element: Place {
            switch self {
            case .open, .labels: .open
            case .label(let otherwise): otherwise.element
            case .variables: .variable
            case .hidden, .variable: .hidden
            }
        }

        func shows(_ value: JSONValue) -> Bool {
            switch self {
            case .open, .labels: true
            // The longest value that Kubernetes takes for a label.
            case .label(let otherwise): value.stringValue.map { $0.utf8.count <= 63 } == true || otherwise.shows(value)
            case .hidden, .variables, .variable: false
            }
        }
    }

    /// Kinds whose entire content is data. In a change, this cannot be detected from the field names.
    private static let dataKinds: Set = ["ConfigMap", "Secret"]
    private static let contents: Set = ["before", "after", "spec"]

    static func json(_ value: JSONValue) -> JSONValue { json(value, at: .open) }

    private static func json(_ value: JSONValue, at place: Place) -> JSONValue {
        switch value {
        case .object(let members):
            let isData = (members["kind"] ?? members["target"]?["kind"])?.stringValue.map(dataKinds.contains) == true
            return .object(
                JSONObject(
                    members.map { key, value in
                        (key, json(value, at: isData && contents.contains(key) ? .hidden : place.member(key)))
                    }))
        case .array(let elements): return .array(elements.map { json($0, at: place.element) })
        case .null, .bool: return value
        case .integer, .double, .string: return place.shows(value) ? value : .string(ContentDigest.sha256(value))
        }
    }

    /// Redacts a plan. Its diff names fields by path, so each path is followed to decide what to hide.
    static func json(of plan: PlanStatus) -> JSONValue {
        var plan = plan
        plan.previous = []
        // The explanation quotes values, and is not part of the decision.
        plan.explanation = nil
        for change in plan.changes.indices {
            let root: Place = dataKinds.contains(plan.changes[change].kind.rawValue) ? .hidden : .open
            // The remainder contains unredacted values, and the recorded request already has its fields.
            plan.changes[change].remainder = nil
            plan.changes[change].differences = plan.changes[change].differences.map { difference in
                var hidden = difference
                let place = difference.path.utf8.split(separator: UInt8(ascii: "/")).reduce(root) { place, step in
                    let isElement = step.first == UInt8(ascii: "[") || step.allSatisfy { (0x30...0x39).contains($0) }
                    return isElement ? place.element : place.member(String(decoding: step, as: UTF8.self))
                }
                hidden.from = difference.from.map {
                    json($0, at: isStructure($0, shortenedTo: difference.fromDigest) ? .hidden : place)
                }
                hidden.to = difference.to.map {
                    json($0, at: isStructure($0, shortenedTo: difference.toDigest) ? .hidden : place)
                }
                return hidden
            }
        }
        return plan.json
    }

    /// Whether this is a long list or object that the plan stores as truncated text, which cannot be redacted by path.
    private static func isStructure(_ value: JSONValue, shortenedTo digest: String?) -> Bool {
        digest != nil && [UInt8(ascii: "["), UInt8(ascii: "{")].contains(value.stringValue?.utf8.first)
    }

    /// In a policy, only Jobs can contain secrets. Everything else is kept, because `replay` evaluates it.
    static func json(ofPolicy value: JSONValue) -> JSONValue {
        switch value {
        case .object(let members):
            .object(JSONObject(members.map { key, value in (key, key == "job" ? json(value) : json(ofPolicy: value)) }))
        case .array(let elements): .array(elements.map(json(ofPolicy:)))
        case .null, .bool, .integer, .double, .string: value
        }
    }

    /// Removes the explanation of how the plan changed after the approval, because it quotes values from both plans.
    static func withoutValues(_ answer: GivenApproval) -> GivenApproval {
        guard answer.outdated != nil else { return answer }
        var answer = answer
        answer.outdated = nil
        answer.reason = "is for an older plan"
        return answer
    }
}
