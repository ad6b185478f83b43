import JSON
import Machines
import Text

/// Finds accelerators in the texts, maps and lists of a resource, and places for them that the plan does not show.
struct AcceleratorMentions {
    private let reading: ResourceReading
    /// Whether other code reads the GPUs of the resource, so that only other accelerators are left.
    private let ignoresGPUs: Bool
    /// Whether the values include the sensitive ones. If one is still missing then, a tool has removed it.
    private let hasSecrets: Bool
    private var names: SettingNames { reading.lookup.settings }

    private enum Mention {
        case word(String, path: [String])
        case hidden(JSONValue, path: [String])
    }

    /// A clause about the resource; nil if it names no accelerator and hides no place for one.
    static func clause(of reading: ResourceReading, _ contents: ResourceContents, ignoresGPUs: Bool) -> String? {
        guard !isHarmless(type: reading.record.type) else { return nil }
        func find(in values: JSONValue, hasSecrets: Bool) -> Mention? {
            AcceleratorMentions(reading: reading, ignoresGPUs: ignoresGPUs, hasSecrets: hasSecrets)
                .find(in: values, at: [], depth: 0)
        }
        switch find(in: contents.shown, hasSecrets: contents.secret == nil) {
        case .word(let word, let path):
            return "names accelerators in \(title(of: path)) (\(word.prefix(96))), and no rule can check these here"
        case .hidden(let marker, let path):
            return "\(title(of: path)) \(HiddenValue.clause(for: marker)), and may request accelerators that no rule "
                + "can check"
        case nil: break
        }
        // Keys below the attribute are part of the secret.
        switch contents.secret.flatMap({ find(in: $0, hasSecrets: true) }) {
        case .word(_, let path):
            return "a sensitive value in \(path.first ?? "it") names accelerators, and no rule can check these here"
        case .hidden(_, let path):
            return "a sensitive value in \(path.first ?? "it") cannot be read, and may request accelerators"
        case nil: return nil
        }
    }

    private static func title(of path: [String]) -> String {
        path.isEmpty ? "the resource" : String(path.joined(separator: ".").prefix(160))
    }

    // MARK: Values

    /// Recursion is limited by the depth of the document and of `EmbeddedText`.
    private func find(in value: JSONValue, at path: [String], depth: Int) -> Mention? {
        switch value {
        case .null: return nil
        case .object(let object): return find(inMembers: object, at: path, depth: depth)
        case .array(let elements):
            for (index, element) in elements.enumerated() {
                if let mention = find(in: element, at: path, depth: depth + 1) { return mention }
                // `["--gpus", "4"]`
                guard let option = element.stringValue, option.hasPrefix("--"), let next = value[index + 1],
                    let text = next.stringValue ?? next.integerValue.map({ String($0) }),
                    asks(names[option], value: text)
                else { continue }
                return .word(option, path: path)
            }
            return nil
        case .string where HiddenValue.isMarker(value):
            return (hasSecrets || !Attribute(value).isSensitive) && couldAsk(at: path)
                ? .hidden(value, path: path) : nil
        case .string, .bool, .integer, .double:
            return find(inScalar: value.stringValue ?? value.text(), at: path, depth: depth)
        }
    }

    private func find(inMembers object: JSONObject, at path: [String], depth: Int) -> Mention? {
        if let kind = object["kind"]?.stringValue, Self.harmlessKinds.contains(where: kind.hasSuffix) { return nil }
        // `{name = "spark.executor.resource.gpu.amount", value = 1}`
        let pair = [["name", "value"], ["key", "value"], ["Name", "Value"], ["type", "value"], ["Type", "Value"]]
            .first { object[$0[0]]?.stringValue != nil && object[$0[1]] != nil }
        if let pair, let key = object[pair[0]]?.stringValue, !isHarmless(key: key),
            let mention = find(in: object[pair[1]] ?? .null, at: path + [key], depth: depth + 1)
        {
            return mention
        }
        for (key, member) in object where !member.isNull && key != pair?[1] && !isHarmless(key: key) {
            if isWanted(AcceleratorWord(key)), member.objectValue?.isEmpty != true,
                !Self.isOff(member.stringValue ?? (member.objectValue == nil ? member.text() : "some")),
                member["enabled"] != false
            {
                return .word(key, path: path)
            }
            // Charts keep the settings of what is turned off.
            if member["enabled"] == false { continue }
            if let mention = find(in: member, at: path + [key], depth: depth + 1) { return mention }
        }
        return nil
    }

    private func isHarmless(key: String) -> Bool {
        let name = names[key]
        switch name.words.last {
        // Cloud services take settings from annotations.
        case "annotations": return Cloud(resourceType: reading.record.type) == nil
        case "selector", "affinity":
            // These charts run on the nodes that exist.
            let chart = names[reading.values.value["chart"]?.stringValue ?? ""]
            return chart.words.contains(where: ["plugin", "operator", "exporter", "driver", "discovery"].contains)
        default: return name.isHarmless
        }
    }

    private func find(inScalar text: String, at path: [String], depth: Int) -> Mention? {
        guard let key = path.last, !Self.isOff(text) else { return nil }
        if asks(names[key], inside: path.dropLast().last.map { names[$0] }, value: text) {
            return .word(text, path: path)
        }
        if reading.lookup.attributes[key] == .machineType, isWanted(AcceleratorWord(family: text)) {
            return .word(text, path: path)
        }
        if names[key].isAboutHardware, isWanted(AcceleratorWord(hardware: text)) { return .word(text, path: path) }
        // `spark.executor.resource.gpu.vendor`
        if !ignoresGPUs, key.utf8.contains(UInt8(ascii: ".")), names[key].namesAccelerators {
            return .word(text, path: path)
        }
        if names[key].isIdentifier { return nil }
        // Schedulers take the body of a request in Base64.
        if names[key].isFreeForm, text.utf8.count >= 16, let bytes = Base64.decode(text.utf8),
            let decoded = String(validating: bytes, as: UTF8.self)
        {
            return find(inScalar: decoded, at: path, depth: depth + 1)
        }
        let isStructured = "{[".utf8.contains(text.utf8.first ?? 0) || text.utf8.contains(UInt8(ascii: "\n"))
        if isStructured, let documents = EmbeddedText.documents(in: text, depth: depth),
            documents.allSatisfy({ $0.stringValue == nil })
        {
            return find(in: .array(documents), at: path, depth: depth + EmbeddedText.levels)
        }
        return word(in: text).map { .word($0, path: path) }
    }

    /// The first name of an accelerator, or of a setting for one, as in `--gpus 4`, `gpu:4` or `accelerator="l4"`.
    private func word(in text: String) -> String? {
        let bytes = Array(text.utf8)
        var setting: String?
        var end = 0
        for part in bytes.split(whereSeparator: { !$0.isPartOfName && $0 != UInt8(ascii: "/") }) {
            let word = String(decoding: part.prefix(257), as: UTF8.self)
            let gap = bytes[end..<part.startIndex]
            if let setting, !gap.contains(UInt8(ascii: "\n")),
                setting.hasPrefix("--") || gap.contains(where: "=:".utf8.contains), asks(names[setting], value: word)
            {
                return setting
            }
            if isWanted(AcceleratorWord(word)) { return word }
            // Most words are no settings for accelerators, and the cache would keep them all.
            setting = Self.mayBeSetting(part) ? word : nil
            end = part.endIndex
        }
        return nil
    }

    private static func mayBeSetting(_ word: ArraySlice<UInt8>) -> Bool {
        let lower = word.prefix(257).map { $0 | 0x20 }
        return stems.contains { lower.firstRange(of: $0) != nil }
    }

    private static let stems = ["pu", "accelerator", "neuron", "gaudi", "trainium", "inferentia"].map { Array($0.utf8) }

    private func isWanted(_ word: AcceleratorWord?) -> Bool { word == .other || word == .gpu && !ignoresGPUs }

    private func asks(_ name: SettingName, inside parent: SettingName? = nil, value: String) -> Bool {
        guard name.asksForAccelerators(inside: parent), !Self.isOff(value) else { return false }
        return !ignoresGPUs || name.words.contains("tpu") || AcceleratorWord(value) == .other
    }

    private static func isOff(_ value: String) -> Bool {
        guard value.utf8.count <= 32 else { return false }
        let text = value.lowercased()
        return ["", "0", "0.0", "false", "no", "off", "none", "null", "disabled", "cpu", "[]"].contains(text)
            || text.hasSuffix("unspecified") || text.hasPrefix("--")
    }

    // MARK: Hidden values

    /// Whether a value that is not shown is in a place where accelerators can be asked for.
    private func couldAsk(at path: [String]) -> Bool {
        let type = reading.record.type
        let hasTemplates = MentionedCapacity.containsTemplate(type)
        guard let key = path.last else { return hasTemplates }
        let isManifest = ResourceContents.manifestTypes.contains(type)
        guard !ignoresGPUs || isManifest, isManifest || isConfigured(path) else { return false }
        let name = names[key]
        if name.asksForAccelerators(inside: path.dropLast().last.map { names[$0] }) { return true }
        if isManifest, Self.partsOfPods.contains(key) { return true }
        guard hasTemplates || names[type].words.contains(where: Self.runners.contains) else { return false }
        if reading.lookup.attributes[key] == .machineType { return true }
        // Deeper in a manifest, such names have other meanings.
        return name.isFreeForm && (!isManifest || path.count == 1)
    }

    /// Whether the configuration sets the value or one around it. Otherwise the provider computes it.
    private func isConfigured(_ path: [String]) -> Bool {
        guard let resource = reading.inventory.configuration.resource(reading.record) else { return true }
        return path.indices.contains { last in
            Configuration.expressions(at: path[...last], in: resource["expressions"] ?? [:]).contains {
                $0["references"] != nil || $0.objectValue?.isEmpty == true && last == path.count - 1
            }
        }
    }

    private static let partsOfPods: Set = [
        "spec", "template", "containers", "resources", "limits", "requests", "requirements", "items",
    ]
    /// Words in the types of resources that run workloads.
    private static let runners: Set = [
        "batch", "job", "task", "cluster", "pipeline", "workflow", "session", "machine", "application", "dataproc",
        "dataflow", "emr", "emrserverless", "emrcontainers", "sagemaker", "vertex", "kustomization",
    ]

    // MARK: Harmless resources

    /// Whether resources of the type only store, describe, permit or watch.
    private static func isHarmless(type: String) -> Bool {
        if ResourceContents.manifestTypes.contains(type) || type.hasSuffix("_event_target") { return false }
        if !ResourceTypes.mayHaveMachines(type) { return true }
        if ["_config_map", "_limit_range", "_ssm_parameter"].contains(where: type.contains) { return true }
        return type.split(separator: "_").dropFirst().contains { harmlessTypeWords.contains(String($0)) }
    }

    private static let harmlessTypeWords: Set = [
        "iam", "role", "policy", "permission", "permissions", "secret", "secretsmanager", "vault", "kms", "cloudwatch",
        "monitor", "monitoring", "logging", "log", "alarm", "alert", "dashboard", "budget", "budgets", "ce", "quota",
        "quotas", "servicequotas", "dns", "route53", "s3", "bucket", "blob", "ecr", "registry", "marketplace", "image",
        "ami", "globalaccelerator", "sns", "sqs", "pubsub", "vpc", "subnet", "subnetwork", "network", "security",
        "firewall", "tag", "daemonset", "daemon",
    ]
    /// Ends of the kinds of Kubernetes objects that start nothing, or are read elsewhere.
    private static let harmlessKinds = [
        "ConfigMap", "Secret", "Quota", "LimitRange", "CustomResourceDefinition", "Role", "Policy", "Rule", "Monitor",
        "Dashboard", "Queue", "ResourceFlavor", "NodeClass", "RuntimeClass", "DeviceClass", "PriceBook", "NodePool",
        "NodeOverlay", "DaemonSet",
    ]
}
