import InterlockAPI
import JSON

/// The Deployment of the controller, with the parts that differ from one installation to another.
package struct ControllerDeployment: Sendable, Hashable {
    private(set) var object: JSONValue

    /// Nil for another object.
    init?(_ object: JSONValue) {
        guard object["kind"] == "Deployment", object[path: "metadata", "name"] == "interlock" else { return nil }
        self.object = object
    }

    var image: String {
        get { container["image"]?.stringValue ?? "" }
        set { container["image"] = .string(newValue) }
    }

    var arguments: [String] {
        get { (container["args"]?.arrayValue ?? []).compactMap(\.stringValue) }
        set { container["args"] = .array(newValue.map(JSONValue.string)) }
    }

    /// The groups whose members are agents. Setting them keeps all other arguments.
    var agentGroups: [String] {
        get {
            let groups = Self.split(arguments).groups
            return groups.isEmpty ? [AdmissionManifests.agentGroup] : groups
        }
        set {
            guard newValue != agentGroups else { return }
            let isDefault = newValue == [AdmissionManifests.agentGroup]
            arguments = Self.split(arguments).others + (isDefault ? [] : newValue.map { "\(Self.flag)=\($0)" })
        }
    }

    /// The Secret that the pods mount for the webhooks. If it is optional and missing, the controller generates a certificate.
    var mountedCertificate: (secret: String, isOptional: Bool)? {
        let source = volumes.first { $0["name"] == "webhook" }?["secret"]
        return source?["secretName"]?.stringValue.map { ($0, source?["optional"] == true) }
    }

    /// The container port of the webhooks. Setting it also tells the controller to listen there.
    var webhookPort: Int64? {
        get { port(named: "webhook") }
        set {
            guard let newValue else { return }
            set("containerPort", to: .integer(newValue), of: "webhook", in: "ports")
            set("value", to: .string(String(newValue)), of: "INTERLOCK_WEBHOOK_PORT", in: "env")
        }
    }

    private func port(named name: JSONValue) -> Int64? {
        container["ports"]?.arrayValue?.first { $0["name"] == name }?["containerPort"]?.integerValue
    }

    private mutating func set(_ key: String, to value: JSONValue, of name: JSONValue, in list: String) {
        let items = container[list]?.arrayValue ?? []
        container[list] = .array(items.map { $0["name"] == name ? $0.merging(patch: .object([key: value])) : $0 })
    }

    private var volumes: [JSONValue] { object[path: "spec", "template", "spec", "volumes"]?.arrayValue ?? [] }

    /// Takes over what users set in the installed Deployment, so that a new installation does not reset it.
    ///
    /// The image of the manifests is updated.
    mutating func keepSettings(of installed: ControllerDeployment) {
        if !Self.isShipped(image: installed.image) { image = installed.image }
        if !installed.arguments.isEmpty { arguments = installed.arguments }
        // Firewall rules name the installed ports.
        webhookPort = installed.webhookPort
        if let port = installed.port(named: "http") {
            set("containerPort", to: .integer(port), of: "http", in: "ports")
        }
    }

    /// Whether it is the image that the manifests name, in this or another version.
    static func isShipped(image: String) -> Bool { image.hasPrefix("interlock:") }

    /// Whether `keepSettings` and the command line decide about this field, as a conflict of server-side apply names it.
    static func decides(_ field: String) -> Bool {
        [".args", ".image"].contains { field.hasSuffix("[name=\"controller\"]\($0)") }
    }

    private static let flag = "--agent-group"

    private static func split(_ arguments: [String]) -> (groups: [String], others: [String]) {
        var (groups, others) = ([String](), [String]())
        var isValue = false
        for argument in arguments {
            if isValue {
                groups.append(argument)
            } else if argument.hasPrefix(flag + "=") {
                groups.append(String(argument.dropFirst(flag.count + 1)))
            } else if argument != flag {
                others.append(argument)
            }
            isValue = !isValue && argument == flag
        }
        return (groups, others)
    }

    private var container: JSONValue {
        get { containers.first ?? [:] }
        set {
            let changed = [newValue] + containers.dropFirst()
            object["spec"]?["template"]?["spec"]?["containers"] = .array(changed)
        }
    }

    private var containers: [JSONValue] {
        object[path: "spec", "template", "spec", "containers"]?.arrayValue ?? []
    }
}
