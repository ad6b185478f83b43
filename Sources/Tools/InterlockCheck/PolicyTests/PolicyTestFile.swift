import DevCluster
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import YAML

/// A file of test cases for policies. Errors name its line.
package struct PolicyTestFile: Sendable {
    let source: SourceText
    let document: YAMLDocument
    let suite: PolicyTestSuite
    /// The files that `policy` and `with` of the suite name.
    let policies: [SourceText]

    private static let schemas = ManifestSchemas(definitions: [
        [
            "spec": [
                "group": "interlock.dev", "scope": "Cluster",
                "names": ["kind": "PolicyTest", "plural": "policytests"],
                "versions": [
                    [
                        "name": "file", "served": true, "storage": true,
                        "schema": [
                            "openAPIV3Schema": [
                                "type": "object", "properties": ["spec": .object(PolicyTestSuite.schema.json)],
                                "required": ["spec"],
                            ]
                        ],
                    ]
                ],
            ]
        ]
    ])

    package init(_ source: SourceText) throws {
        let documents: [YAMLDocument]
        do throws(CheckFinding) { documents = try ManifestFile(source).documents } catch {
            throw ClientError(finding: error)
        }
        guard let document = documents.first else { throw ClientError(.invalid, "\(source.name): the file is empty") }
        if documents.count > 1 {
            throw ClientError(
                .invalid, "\(source.name): contains \(documents.count) documents; put all cases in one document")
        }
        self.source = source
        self.document = document
        suite = try Self.suite(of: document)
        var files = InputFiles(for: .manifests)
        for path in suite.policy + suite.with { try files.add(Self.path(path, relativeTo: source.name)) }
        policies = files.texts
    }

    private static func suite(of document: YAMLDocument) throws -> PolicyTestSuite {
        var value = document.value
        // A single file may be written without a list.
        if case .string? = value["policy"] { value["policy"] = .array([value["policy"] ?? .null]) }
        value["cases"] = value["cases"].map { $0.arrayValue.map { .array($0.map(quotingAmounts)) } ?? $0 }
        let wrapped: JSONValue = [
            "apiVersion": "interlock.dev/file", "kind": "PolicyTest", "metadata": ["name": "file"], "spec": value,
        ]
        func fail(_ field: String, _ message: String, isUnknown: Bool = false) -> ClientError {
            let inner = field.hasPrefix("spec.") ? String(field.dropFirst(5)) : field == "spec" ? "" : field
            let pointer = JSONPointer(FieldPath.tokens(of: inner, in: document.value))
            // An unknown field is reported at its key.
            let key = isUnknown ? document.keyPosition(of: pointer) : nil
            let position = key ?? document.nearestPosition(of: pointer)
            let text = inner.isEmpty ? message : "\(inner): \(message)"
            return ClientError(.invalid, "\(YAMLError(source: document.source, position: position, message: text))")
        }
        guard let reading = schemas.readExplaining(wrapped) else {
            throw ClientError(.invalid, "\(document.source): is not a policy test file")
        }
        if let fault = reading.faults.first { throw fail(fault.field, fault.message, isUnknown: fault.isUnknownField) }
        do throws(DecodingFailure) {
            return try PolicyTestSuite(json: reading.object["spec"] ?? [:])
        } catch {
            throw fail("spec.\(error.field)", error.message)
        }
    }

    /// The schema describes amounts as strings, but no API server reads this file, so any number is accepted.
    private static func quotingAmounts(in testCase: JSONValue) -> JSONValue {
        var quoted = testCase
        for name in ["hourlyDelta", "worstCase"] {
            guard let number = testCase[path: "expect", "cost", name], number.doubleValue != nil else { continue }
            // The schema reports a number with too many digits.
            quoted["expect"]?["cost"]?[name] = (try? Money(json: number))?.json ?? .string(number.text())
        }
        return quoted
    }

    private static func path(_ path: String, relativeTo file: String) -> String {
        guard !path.hasPrefix("/"), let slash = file.lastIndex(of: "/") else { return path }
        return String(file[...slash]) + path
    }

    /// The object at `pointer`, with defaults for what a case may omit.
    func object(_ json: JSONObject, at pointer: JSONPointer, namespace: String?) -> ManifestObject {
        var value = JSONValue.object(json)
        if value["apiVersion"] == nil {
            value["apiVersion"] = .string("\(InterlockGroup.name)/\(InterlockGroup.version)")
        }
        if let namespace, value[path: "metadata", "namespace"] == nil {
            value["metadata"]?["namespace"] = .string(namespace)
        }
        return ManifestObject(value: value, source: source, document: document, root: pointer)
    }

    func place(of pointer: JSONPointer) -> SourcePlace {
        let position = document.nearestPosition(of: pointer)
        return SourcePlace(source: source.name, line: position.line, column: position.column)
    }
}
