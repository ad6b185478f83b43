import InterlockClient
import JSON
import YAML

/// The objects of one YAML or JSON file. `check`, `plan`, `submit`, `sign` and `patch` all read manifests with it.
struct ManifestFile: Sendable {
    let source: SourceText
    let documents: [YAMLDocument]
    /// One for each document, and for each item of a list.
    let objects: [ManifestObject]

    init(_ source: SourceText) throws(CheckFinding) {
        self.source = source
        do throws(YAMLError) {
            documents = try YAMLParser.documents(
                in: source.bytes, source: source.name, limits: YAMLLimits(maximumBytes: InputFiles.maximumBytes))
        } catch {
            throw CheckFinding(
                level: .invalid, rule: "manifest/syntax", message: error.message,
                place: SourcePlace(source: error.source, line: error.line, column: error.column))
        }
        objects = documents.enumerated().flatMap { ManifestObject.objects(of: $1, number: $0, source: source) }
    }

    /// Says that the file has no document. That is an error only if the user named the file itself.
    var emptiness: CheckFinding? {
        guard documents.isEmpty else { return nil }
        return CheckFinding(
            level: source.isNamed ? .invalid : .note, rule: "manifest/empty", message: "the file contains no object",
            place: SourcePlace(source: source.name))
    }

    /// The objects for commands that send them to an API server. Throws the first one that it could not accept.
    ///
    /// - Parameter skipped: gets the documents that are not Kubernetes objects.
    func clusterObjects(skipped: inout SkippedObjects) throws(CheckFinding) -> [ManifestObject] {
        var found: [ManifestObject] = []
        for object in objects {
            if let fault = object.identityFault { throw fault }
            if ObjectIdentity(object.value) == .none || object.isKustomization && !source.isNamed {
                skipped.add(object, because: .notAnObject)
            } else if object.name.isEmpty, !object.hasGeneratedName {
                throw object.missingName
            } else {
                found.append(object)
            }
        }
        return found
    }
}

extension ManifestObject {
    /// Why the document cannot be the object that it seems to be; nil if it can.
    var identityFault: CheckFinding? {
        guard case .object = value else {
            return fault("manifest/object", "expected an object, found \(value.typeName)", at: place(of: ""))
        }
        switch ObjectIdentity(value) {
        case .mistyped(let field, let message): return fault("manifest/identity", message, at: keyPlace(of: field))
        // A folder can also contain values of charts and settings of tools.
        case .none where source.isNamed:
            let missing: String = apiVersion.isEmpty ? "apiVersion" : "kind"
            return fault("manifest/\(missing)", "\(missing): is required", at: place(of: missing))
        default: return nil
        }
    }

    var missingName: CheckFinding { fault("manifest/field", "metadata.name: is required", at: place) }

    /// Whether the API server will name it. Interlock's own objects need a name to be planned.
    var hasGeneratedName: Bool {
        value[path: "metadata", "generateName"] != nil && ObjectIdentity(value) != .interlock
    }

    fileprivate var isKustomization: Bool { apiVersion.hasPrefix("kustomize.config.k8s.io/") }

    func fault(_ rule: String, _ message: String, at place: SourcePlace) -> CheckFinding {
        CheckFinding(level: .invalid, rule: rule, message: message, place: place)
    }

    /// An error with the position of the field.
    package func error(at field: String, _ message: String) -> ClientError {
        ClientError(.invalid, "\(place(of: field).description): \(message)")
    }
}

extension ClientError {
    /// For commands that stop at the first error of their input.
    init(finding: CheckFinding) { self.init(.invalid, printable("\(finding.place.description): \(finding.message)")) }
}
