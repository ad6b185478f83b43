import Foundation
import JSON
import KubeCore
import Text

extension Backup {
    private static let maximumBytes: Int = 2 << 30

    /// Reads a Kubernetes List in JSON from a file, a pipe or `-`, or the directory of an unpacked Velero backup.
    package init(at path: String, namespace: String? = nil) throws {
        var isDirectory: ObjCBool = false
        _ = FileManager.default.fileExists(atPath: path, isDirectory: &isDirectory)
        let objects =
            isDirectory.boolValue
            ? try Self.files(ofVelero: path).map(Self.read) : try Self.read(path)["items"]?.arrayValue
        try self.init(objects ?? [], namespace: namespace)
        guard items.isEmpty else { return }
        let place = namespace.map { " in namespace \($0)" } ?? ""
        throw ClientError(
            .invalid,
            printable("\(UserFile.name(of: path)) contains no Interlock objects\(place)")
                + "; specify a file from \(Invocation.command("backup")), or the directory of an unpacked Velero backup"
        )
    }

    private static func read(_ path: String) throws -> JSONValue {
        try document(in: try UserFile.bytes(of: path, limit: maximumBytes), named: UserFile.name(of: path))
    }

    /// Accepts UTF-16 and byte order marks, which a redirection in PowerShell adds.
    static func document(in bytes: [UInt8], named name: String) throws -> JSONValue {
        func refusal(_ reason: String) -> ClientError { ClientError(.invalid, printable("\(name) \(reason)")) }
        guard !bytes.dropFirst(257).starts(with: "ustar".utf8) else {
            throw refusal("is a tar archive; unpack a Velero backup, and specify its directory")
        }
        let text: [UInt8]
        do throws(TextDecodingError) {
            text = try TextDecoder.utf8(bytes)
        } catch {
            throw refusal("cannot be read: \(error)")
        }
        guard let first = text.first(where: { !" \t\n".utf8.contains($0) }) else {
            throw refusal("is empty; check the job that wrote it, and use an earlier backup")
        }
        guard first == UInt8(ascii: "{") else {
            throw refusal("is not a JSON object; if it is a backup in YAML, convert it to JSON, for example with yq")
        }
        do {
            return try JSONValue(parsing: text)
        } catch {
            throw refusal("is cut off or damaged (\(error)); copy it again, or use an earlier backup")
        }
    }

    /// Velero has one file for each object. The directories of API versions beside these repeat them.
    private static func files(ofVelero root: String) throws -> [String] {
        try kinds.flatMap { kind -> [String] in
            let resource = kind.group.isEmpty ? kind.plural : "\(kind.plural).\(kind.group)"
            let directory = "\(root)/resources/\(resource)/\(kind.isNamespaced ? "namespaces" : "cluster")"
            guard FileManager.default.fileExists(atPath: directory) else { return [] }
            do {
                return try FileManager.default.subpathsOfDirectory(atPath: directory)
                    .filter { $0.hasSuffix(".json") }.sorted().map { "\(directory)/\($0)" }
            } catch {
                throw ClientError(.invalid, "\(printable(directory)) cannot be read: \(systemReason(of: error))")
            }
        }
    }
}
