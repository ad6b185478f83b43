import Controllers
import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import YAML

/// The objects of a YAML or JSON file that `plan` can show.
struct ManifestFile: Sendable {
    let documents: [YAMLDocument]
    /// Tasks, pools and agents, also from lists.
    private(set) var objects: [ManifestObject] = []
    /// The kinds of all other objects.
    private(set) var skippedKinds: [String] = []

    /// The objects of Interlock's API group, without policies.
    private(set) var ownObjects: [ManifestObject] = []

    /// The objects that may be workloads, or that workloads may depend on.
    private(set) var otherObjects: [ManifestObject] = []

    private static let judged = [AgentTask.kind.kind, GPUNodePool.kind.kind, AgentConfig.kind.kind]

    init(bytes: [UInt8], source: String) throws {
        try self.init(SourceText(name: source, bytes: bytes))
    }

    init(_ text: SourceText) throws {
        do throws(YAMLError) {
            documents = try YAMLParser.documents(
                in: text.bytes, source: text.name, limits: YAMLLimits(maximumBytes: InputFiles.maximumBytes))
        } catch {
            throw ClientError(.invalid, "\(error)")
        }
        if documents.isEmpty, text.isNamed { throw ClientError(.invalid, "\(text.name): the file contains no object") }
        for object in documents.flatMap({ ManifestObject.objects(of: $0, source: text) }) { try add(object) }
    }

    /// Throws if the API server could not accept the object.
    private mutating func add(_ object: ManifestObject) throws {
        guard case .object = object.value else {
            throw object.error(at: "", "expected an object, found \(object.value.typeName)")
        }
        switch ObjectIdentity(object.value) {
        case .mistyped(let field, let message): throw object.error(at: field, message)
        case .none where !object.source.isNamed:
            skippedKinds.append("not a Kubernetes object")
            return
        case .none:
            let missing = object.apiVersion.isEmpty ? "apiVersion" : "kind"
            throw object.error(at: missing, "\(missing): is required")
        case .interlock: if object.kind != GuardPolicy.kind.kind { ownObjects.append(object) }
        case .other:
            let kind = NamespaceObjects.target(of: object.value).kind
            // Kinds that a policy defines are not built in, and so pass here.
            if WorkloadKinds.builtIn.mayRunPods(kind) || WorkloadKinds.builtIn.scaling(by: object.value) != nil {
                otherObjects.append(object)
            }
        case .namespace: break
        }
        guard
            !object.name.isEmpty
                || (object.value[path: "metadata", "generateName"] != nil
                    && !object.apiVersion.hasPrefix(InterlockGroup.name))
        else { throw object.error(at: "metadata.name", "metadata.name: is required") }
        if object.apiVersion.hasPrefix(InterlockGroup.name + "/"), Self.judged.contains(object.kind) {
            objects.append(object)
        } else {
            skippedKinds.append(object.kind)
        }
    }
}

extension ManifestObject {
    /// An error with the position of the field.
    func error(at field: String, _ message: String) -> ClientError {
        ClientError(.invalid, "\(place(of: field).description): \(message)")
    }
}
