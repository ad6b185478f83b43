import InterlockAPI
import JSON
import KubeCore
import YAML

/// The objects that a user is about to apply.
package struct SubmittedManifests: Sendable {
    package private(set) var objects: [JSONValue] = []
    /// Whether they are the output of `helm template`.
    package private(set) var isFromHelm: Bool = false

    package init() {}

    /// Adds the objects of a file, also those in lists. Helm's tests are left out, because no upgrade creates them.
    package mutating func add(_ bytes: [UInt8], from source: String) throws {
        let documents: [YAMLDocument]
        do throws(YAMLError) {
            documents = try YAMLParser.documents(
                in: bytes, source: source, limits: YAMLLimits(maximumBytes: max(1, bytes.count)))
        } catch {
            throw ClientError(.invalid, "\(error)")
        }
        isFromHelm = isFromHelm || bytes.firstRange(of: Array("# Source: ".utf8)) != nil
        for (number, document) in documents.map(\.value).enumerated() where !document.isNull {
            let isList = document["kind"]?.stringValue?.hasSuffix("List") == true
            for object in (isList ? document["items"]?.arrayValue : nil) ?? [document] {
                let place = "\(printable(source)), document \(number + 1)"
                for field in [object["apiVersion"], object["kind"], object[path: "metadata", "name"]]
                where field?.stringValue == nil {
                    throw ClientError(.invalid, "\(place): an object needs apiVersion, kind and metadata.name")
                }
                guard !objects.contains(where: object.isSameObject) else {
                    throw ClientError(.invalid, "\(place): \(object.objectTitle) is defined twice; remove one")
                }
                let hook = object[path: "metadata", "annotations", "helm.sh/hook"]?.stringValue ?? ""
                if !hook.hasPrefix("test") { objects.append(object) }
            }
        }
    }
}

extension JSONValue {
    fileprivate var objectKind: TargetKind {
        ChangeTarget(
            apiVersion: self["apiVersion"]?.stringValue ?? "v1", kind: self["kind"]?.stringValue ?? "", name: ""
        ).kind
    }

    /// `Deployment web`.
    var objectTitle: String { printable("\(objectKind.name) \(self[path: "metadata", "name"]?.stringValue ?? "")") }

    /// Whether two manifests are about one object. One without a namespace can be in any.
    func isSameObject(as other: JSONValue) -> Bool {
        let namespaces = [self, other].compactMap { $0[path: "metadata", "namespace"] }
        return objectKind == other.objectKind && self[path: "metadata", "name"] == other[path: "metadata", "name"]
            && Set(namespaces).count <= 1
    }
}
