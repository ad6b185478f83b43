import DevCluster
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("Days and plain numbers in the CRDs")
struct DaysAndNumbersTests {
    private static let schemas = ManifestSchemas(definitions: CustomResourceDefinition.all)

    /// Also checks that Interlock can decode every policy that the schema accepts.
    private func isAccepted(_ spec: JSONValue) throws -> Bool {
        let policy: JSONValue = [
            "apiVersion": "interlock.dev/v1alpha1", "kind": "GuardPolicy", "metadata": ["name": "p"], "spec": spec,
        ]
        let reading = try #require(Self.schemas.read(policy))
        if reading.faults.isEmpty { _ = try GuardPolicy(json: reading.object) }
        return reading.faults.isEmpty
    }

    @Test(
        "the limits of break-glass apply to durations with days",
        arguments: [
            ("reviewWithin", "30d", true), ("reviewWithin", "29d24h", true), ("reviewWithin", "720h", true),
            ("reviewWithin", "1m", true), ("reviewWithin", "30d1ms", false), ("reviewWithin", "0d59s", false),
            ("reviewWithin", "999999999d", false), ("reviewWithin", "1h1d", false), ("validFor", "0d1h", true),
            ("validFor", "1ms", true), ("validFor", "0d", false), ("validFor", "1d", false), ("validFor", "61m", false),
        ])
    func breakGlass(field: String, value: String, isValid: Bool) throws {
        var terms: JSONValue = ["from": ["groups": ["on-call"]]]
        terms[field] = .string(value)
        #expect(try isAccepted(["breakGlass": terms]) == isValid)
    }

    @Test(
        "a whole number has the same range as its text",
        arguments: [-1, 0, 1, 2, 999_999, 1_000_000, 999_999_999_999, 1_000_000_000_000] as [Int64])
    func wholeNumbers(number: Int64) throws {
        let specs: [(JSONValue) -> JSONValue] = [
            { ["budget": ["currency": "USD", "maxMonthly": $0]] }, { ["bounds": ["maxScaleFactor": $0]] },
            { ["idleness": ["retireAfter": "1d", "below": $0]] },
            { ["routine": [["operation": "SetResources", "maxFactor": $0]]] },
        ]
        for spec in specs {
            #expect(try isAccepted(spec(.integer(number))) == isAccepted(spec(.string("\(number)"))), "\(spec(0))")
        }
        #expect(try isAccepted(specs[0](5_000)))
    }

    @Test("every decimal field of a spec accepts whole numbers, and a status keeps strings")
    func everyField() throws {
        func decimals(in node: JSONValue?) -> [JSONValue] {
            guard let node else { return [] }
            let members = node["properties"]?.objectValue?.map(\.value) ?? []
            let isDecimal = node["pattern"]?.stringValue?.hasSuffix(#"(\.[0-9]{1,6})?$"#) == true
            return (isDecimal ? [node] : [])
                + (members + [node["items"], node["additionalProperties"]]).flatMap(decimals)
        }
        let roots = CustomResourceDefinition.all.compactMap {
            $0[path: "spec", "versions"]?[0]?[path: "schema", "openAPIV3Schema", "properties"]
        }
        let (inSpecs, inStatuses) = (
            roots.flatMap { decimals(in: $0["spec"]) }, roots.flatMap { decimals(in: $0["status"]) }
        )
        #expect(!inSpecs.isEmpty && inSpecs.allSatisfy { $0["x-kubernetes-int-or-string"] == true })
        #expect(!inStatuses.isEmpty && inStatuses.allSatisfy { $0["type"] == "string" })
    }
}
