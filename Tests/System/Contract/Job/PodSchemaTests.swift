import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Seeds
import Testing

extension ContractSuite {
    @Suite("Every field in the API server's schema of a Job")
    struct PodSchema {
        /// What the manual calls harmless with some value, written apart from the gate's table. `[]` is an element, `*` a key.
        private static let listed =
            #"""
            (?: activeDeadlineSeconds | backoffLimit(?:PerIndex)? | completionMode | completions | maxFailedIndexes
              | parallelism | podFailurePolicy.* | podReplacementPolicy | successPolicy.* | suspend | ttlSecondsAfterFinished
              | template/spec/ (?: activeDeadlineSeconds | affinity/nodeAffinity.* | enableServiceLinks | nodeSelector/\* | os/name
                | restartPolicy | terminationGracePeriodSeconds | volumes/\[\]/(?:name|configMap.*|emptyDir/(?:medium|sizeLimit))
                | securityContext/(?:fsGroup|runAsUser|runAsGroup|runAsNonRoot)
                | (?:containers|initContainers)/\[\]/ (?: name | image | imagePullPolicy | (?:command|args)/\[\] | workingDir
                  | stdin(?:Once)? | tty | restartPolicy | terminationMessage(?:Path|Policy) | envFrom/\[\]/(?:prefix|configMapRef.*)
                  | env/\[\]/(?:name|value|valueFrom/(?:configMapKeyRef|fieldRef|resourceFieldRef).*)
                  | ports/\[\]/(?:containerPort|name|protocol) | volumeMounts/\[\]/(?:name|mountPath|readOnly|subPath)
                  | securityContext/(?:capabilities/drop/\[\]|readOnlyRootFilesystem|runAsUser|runAsGroup|runAsNonRoot)
                  | (?:liveness|readiness|startup)Probe/(?:exec.*|httpGet/(?:path|port|scheme)|tcpSocket/port|grpc/(?:port|service)|[a-zA-Z]+)
            ))) 
            """#.filter { !$0.isWhitespace }

        private static let plain: JSONValue = [
            "template": ["spec": ["restartPolicy": "Never", "containers": [["name": "main", "image": "x"]]]]
        ]

        @Test("a Job with any one field that is not listed as harmless is High or denied, as written and as stored")
        func walk() async throws {
            var random = SeededGenerator()
            print("seed \(random.seed)")
            try await Sandbox.open { sandbox in
                let types = try await sandbox.client.raw("GET", "/openapi/v3/apis/batch/v1")[
                    path: "components", "schemas"]
                let leaves = Self.leaves(of: try #require(types?["io.k8s.api.batch.v1.JobSpec"]), among: types ?? [:])
                let listed = try Regex(Self.listed)
                let unlisted = try leaves.filter { try listed.wholeMatch(in: $0.path.joined(separator: "/")) == nil }
                #expect(unlisted.count > 400)
                let plain = try #require(try await Self.stored(Self.plain, in: sandbox))
                #expect(Self.assess(plain).plan.changes.map(\.unlisted) == [[]])
                var accepted = 0
                for leaf in unlisted {
                    let value = Self.value(of: leaf.type, path: leaf.path, using: &random)
                    let spec = Self.setting(leaf.path[...], to: value, in: Self.plain)
                    var judged = [spec]
                    // The server drops the fields of features that are off.
                    if let stored = try await Self.stored(spec, in: sandbox), Self.has(leaf.path, stored) {
                        judged.append(stored)
                        accepted += 1
                    }
                    for spec in judged {
                        let change = Self.assess(spec).plan.changes.first
                        #expect(
                            change?.impact == .high && change?.unlisted.isEmpty == false,
                            "\(leaf.path.joined(separator: "/")) = \(value), seed \(random.seed)")
                    }
                }
                #expect(accepted > 20)
                print("\(leaves.count) fields, \(unlisted.count) not listed, \(accepted) of them stored by the server")
            }
        }

        private static func assess(_ spec: JSONValue) -> Assessment {
            let change = TargetChange(name: "j", kind: .job, target: "j", operation: .run, before: nil, after: spec)
            let now = Timestamp(seconds: 1_800_000_000)
            return Gate.assess(
                ChangeRequest(uid: "u", namespace: "n", namespaceLabels: [:], requester: "a", changes: [change]),
                in: GateContext(
                    policies: PolicySet([]), prices: PriceTable(books: [], at: now),
                    commitments: Commitments(pools: []),
                    now: now))
        }

        /// Nil if the server refuses the Job, which denies the task.
        private static func stored(_ spec: JSONValue, in sandbox: Sandbox) async throws -> JSONValue? {
            let job: JSONValue = ["apiVersion": "batch/v1", "kind": "Job", "metadata": ["name": "walk"], "spec": spec]
            do {
                let stored = try await sandbox.client.raw(
                    "POST", "/apis/batch/v1/namespaces/\(sandbox.namespace)/jobs", query: [("dryRun", "All")], body: job
                )
                return JobTemplate.judged(stored["spec"] ?? [:])
            } catch {
                guard [400, 422].contains(error.status?.code ?? 0) else { throw error }
                return nil
            }
        }

        private static func leaves(of schema: JSONValue, among types: JSONValue, at path: [String] = [])
            -> [(path: [String], type: String)]
        {
            if let name = (schema["allOf"]?[0] ?? schema)["$ref"]?.stringValue?.split(separator: "/").last {
                return leaves(of: types[String(name)] ?? [:], among: types, at: path)
            }
            if let items = schema["items"] { return leaves(of: items, among: types, at: path + ["[]"]) }
            if let values = schema["additionalProperties"] { return leaves(of: values, among: types, at: path + ["*"]) }
            guard let members = schema["properties"]?.objectValue else {
                return [(path, schema["type"]?.stringValue ?? "integer")]
            }
            return members.flatMap { leaves(of: $0.value, among: types, at: path + [$0.key]) }
        }

        /// Never the value that only takes something away, such as `privileged: false`.
        private static func value(of type: String, path: [String], using random: inout SeededGenerator) -> JSONValue {
            switch type {
            case "boolean": true
            case "integer": .integer(.random(in: 1...60_000, using: &random))
            case "object": ["a": "b"]
            default: .string("x\(Int.random(in: 0..<100_000, using: &random))")
            }
        }

        private static func has(_ path: [String], _ spec: JSONValue) -> Bool {
            path.reduce(Optional(spec)) { value, part in
                part == "[]" ? value?[0] : value?[part == "*" ? "example.com/key" : part]
            } != nil
        }

        private static func setting(_ path: ArraySlice<String>, to value: JSONValue, in old: JSONValue?) -> JSONValue {
            guard let first = path.first else { return value }
            if first == "[]" { return [setting(path.dropFirst(), to: value, in: old?[0])] }
            var object = old?.objectValue ?? [:]
            let key = first == "*" ? "example.com/key" : first
            // With what they need, so that the server accepts more of them.
            if key == "volumes" { object[key] = [["name": "data"]] }
            if key == "initContainers" { object[key] = [["name": "first", "image": "x"]] }
            object[key] = setting(path.dropFirst(), to: value, in: object[key])
            return .object(object)
        }
    }
}
