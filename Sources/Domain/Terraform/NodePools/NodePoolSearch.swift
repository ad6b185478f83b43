import JSON
import Machines

/// Finds Karpenter's NodePools in a document: as objects, as values of charts, and inside texts.
///
/// Manifests and Terraform plans both use it, so that a pool has the same verdict in both.
public struct NodePoolSearch {
    public private(set) var pools: [FoundNodePool] = []
    /// Why there could be other nodes than those of `pools`, as a clause; nil if there are none.
    public private(set) var unread: String?
    /// The document without the pools.
    private(set) var rest: JSONValue = .null

    public init(_ document: JSONValue) {
        rest = take(from: document, at: [], depth: 0)
    }

    /// Whether the object is of a kind from which Karpenter makes nodes.
    public static func isNodePool(_ object: JSONValue) -> Bool {
        guard let kind = object["kind"]?.stringValue, ["NodePool", "Provisioner", "NodeClaim"].contains(kind) else {
            return false
        }
        return object["apiVersion"]?.stringValue?.hasPrefix("karpenter.sh/") == true
    }

    /// Recursion is limited by the depth of the document and of `EmbeddedText`.
    private mutating func take(from value: JSONValue, at path: [String], depth: Int) -> JSONValue {
        switch value {
        case .string(let text): return take(fromText: text, at: path, depth: depth)
        case .array(let elements):
            return .array(elements.enumerated().map { take(from: $1, at: path + [String($0)], depth: depth + 1) })
        case .object(var object):
            // A reference to a pool has no spec.
            if Self.isNodePool(value), let spec = value["spec"] {
                addObject(value, spec: spec, at: path)
                return .null
            }
            if let inner = Self.templatePaths.first(where: { Self.isTemplate(value.value(at: JSONPointer($0))) }) {
                add(spec: value, template: inner, of: value, at: path)
                object[inner.first ?? "requirements"] = nil
                object["limits"] = nil
            }
            for (key, member) in object { object[key] = take(from: member, at: path + [key], depth: depth + 1) }
            return .object(object)
        case .null, .bool, .integer, .double: return value
        }
    }

    private mutating func take(fromText text: String, at path: [String], depth: Int) -> JSONValue {
        guard text.utf8.count > 32, text.contains("requirements") || text.contains("karpenter.sh") else {
            return .string(text)
        }
        guard let documents = EmbeddedText.documents(in: text, depth: depth) else {
            if text.contains("requirements"), text.contains("karpenter") || text.contains("NodePool") {
                unread = unread ?? "has a NodePool in a string that is a template or is not valid YAML"
            }
            return .string(text)
        }
        let structured = documents.filter { $0.stringValue == nil }
        guard !structured.isEmpty else { return .string(text) }
        return .array(structured.map { take(from: $0, at: path, depth: depth + EmbeddedText.levels) })
    }

    /// Where the object with `requirements` is, seen from the one with `limits`. Charts leave out levels.
    private static let templatePaths = [["template", "spec"], ["template"], []]

    private static func isTemplate(_ json: JSONValue?) -> Bool {
        guard let list = json?["requirements"] else { return false }
        if json?["nodeClassRef"] != nil, list.arrayValue != nil { return true }
        return (list.arrayValue ?? []).contains { LabelRequirement($0, index: nil).isOfKarpenter }
    }

    private mutating func addObject(_ object: JSONValue, spec: JSONValue, at path: [String]) {
        let inner = object["kind"] == "NodePool" ? ["template", "spec"] : []
        guard spec.value(at: JSONPointer(inner))?["requirements"]?.isNull == false else {
            let hidden = [spec, spec["template"], spec[path: "template", "spec"]].compactMap(\.self)
                .first(where: HiddenValue.isMarker)
            let clause = hidden.map { "has a NodePool whose spec \(HiddenValue.clause(for: $0))" }
            unread =
                unread ?? clause ?? "has no requirements, like a patch; check what kustomize or Helm builds from it"
            return
        }
        var spec = spec
        if object["kind"] == "NodeClaim" { spec["replicas"] = 1 }
        add(spec: spec, template: inner, of: object, at: path + ["spec"])
    }

    private mutating func add(spec: JSONValue, template inner: [String], of object: JSONValue, at path: [String]) {
        // Beside bare requirements, `replicas` can mean pods.
        let replicas = inner.isEmpty && object["kind"] != "NodeClaim" ? nil : spec["replicas"]
        let template = spec.value(at: JSONPointer(inner)) ?? .null
        let name = (object[path: "metadata", "name"] ?? object["name"])?.stringValue
        let pool = NodePoolSpec(
            name: name.flatMap { LabelRequirement.isPlain($0) ? $0 : nil }, template: template,
            limits: spec["limits"] ?? template["limits"], replicas: replicas,
            labels: (object[path: "metadata", "labels"], spec[path: "template", "metadata", "labels"] ?? spec["labels"])
        )
        // Providers keep computed copies of what they apply.
        if pool.name != nil, !named.insert(pool).inserted { return }
        pools.append(
            FoundNodePool(
                spec: pool, requirements: path + inner + ["requirements"],
                size: path + [pool.isStatic ? "replicas" : "limits"]))
    }

    private var named: Set<NodePoolSpec> = []
}
