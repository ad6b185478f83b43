import InterlockAPI
import InterlockClient
import JSON
import KubeCore

/// The kind of an object, even if it is mistyped. Without this, nobody would notice that a policy with a typing error does
/// not apply.
enum ObjectIdentity: Hashable {
    /// An object of Interlock's group. The schemas check whether its version and kind exist.
    case interlock
    case namespace
    case other(kind: String)
    /// An object without `apiVersion` and without a known kind: values of a chart, or settings of a tool.
    case none
    /// An object that should be Interlock's. `message` contains the correction.
    case mistyped(field: String, message: String)

    init(_ object: JSONValue) {
        let heading = ObjectHeading(object)
        if let mistake = heading.mistake {
            self = .mistyped(field: mistake.field, message: "\(mistake.field): \(mistake.message)")
        } else if heading.isInterlock {
            self = .interlock
        } else if heading.apiVersion.isEmpty || heading.kind.isEmpty {
            self = .none
        } else {
            self = heading.kind == "Namespace" && heading.apiVersion == "v1" ? .namespace : .other(kind: heading.kind)
        }
    }
}

/// The `apiVersion` and `kind` of an object, also if the keys are mistyped.
private struct ObjectHeading {
    private static let kinds = [
        GuardPolicy.kind, PriceBook.kind, AgentTask.kind, GPUNodePool.kind, AgentConfig.kind, ScheduledTask.kind,
        ResourceKind.namespace,
    ]

    let apiVersion: String
    let kind: String
    private let versionKey: String
    private let kindKey: String
    /// The kind with a similar name.
    private let similar: ResourceKind?

    init(_ object: JSONValue) {
        let keys = object.objectValue?.keys.map(\.self) ?? []
        func key(_ name: String) -> String {
            keys.contains(name) ? name : keys.first { $0.folded == name.folded } ?? name
        }
        (versionKey, kindKey) = (key("apiVersion"), key("kind"))
        apiVersion = object[versionKey]?.stringValue ?? ""
        let kind = object[kindKey]?.stringValue ?? ""
        self.kind = kind
        similar = Self.kinds.first { Spelling.areAlike($0.kind, kind) }
    }

    private var group: String { String(apiVersion.prefix { $0 != "/" }) }

    var isInterlock: Bool { group == InterlockGroup.name }

    /// The error, if the object should be of one of these kinds.
    var mistake: (field: String, message: String)? {
        guard similar != nil || group.lowercased() == InterlockGroup.name else { return nil }
        if versionKey != "apiVersion" { return (versionKey, "must be written apiVersion") }
        if kindKey != "kind" { return (kindKey, "must be written kind") }
        if kind.isEmpty { return ("kind", "is required") }
        if isInterlock { return nil }
        let right = similar?.apiVersion ?? "\(InterlockGroup.name)/\(InterlockGroup.version)"
        let advice = "\(similar?.kind ?? kind) has \(right)"
        if apiVersion.isEmpty { return ("apiVersion", "is required; \(advice)") }
        if isMistyped { return ("apiVersion", "\"\(apiVersion)\" is mistyped; \(advice)") }
        guard let similar, apiVersion == similar.apiVersion, kind != similar.kind else { return nil }
        return ("kind", "\"\(kind)\" must be written \(similar.kind)")
    }

    /// Whether the object cannot belong to another API. Other APIs have a domain in their group, except the AgentConfig of
    /// OpenShift's installer.
    private var isMistyped: Bool {
        if group.lowercased() == InterlockGroup.name { return true }
        guard let similar, apiVersion != similar.apiVersion else { return false }
        if similar != .namespace, namesInterlock { return true }
        return !group.contains(".") && similar != AgentConfig.kind
    }

    /// Whether the group is almost Interlock's, or has its name with another domain: `interlock.io`.
    private var namesInterlock: Bool {
        Spelling.areAlike(group, InterlockGroup.name)
            || group.split(separator: ".").contains { Spelling.areAlike(String($0), "interlock") }
    }
}
