import InterlockAPI
import JSON
import KubeCore
import Seeds
import Testing

@testable import InterlockCheck

/// The expected bytes come from a list of lines, without the editor, the parser or their decoder.
@Suite("sign and patch --write change only the intended value")
struct EditPropertyTests {
    private struct File {
        enum Encoding: CaseIterable { case utf8, marked, latin1, little, big, markedLittle, markedBig }

        var lines: [(text: String, end: String)] = []
        private let encoding: Encoding
        private let hasLastEnd: Bool
        private let margin: String

        /// Puts the object into a document or a List, beside another with the same name, and adds comments.
        init(_ object: [String], using generator: inout SeededGenerator) {
            encoding = Encoding.allCases.shuffled(using: &generator)[0]
            hasLastEnd = .random(using: &generator)
            margin = Bool.random(using: &generator) ? "  " : ""
            let other = "{apiVersion: v1, kind: Service, metadata: {name: two}}"
            var texts: [String] =
                margin.isEmpty
                ? [other, "---"] + object
                : ["apiVersion: v1", "kind: List", "items:", "- " + other, "- " + object[0]]
                    + object.dropFirst().map { "  " + $0 }
            let remark = encoding == .latin1 ? "# caf\u{E9} \u{FC}" : "# caf\u{E9} \u{1F600}"
            texts = texts.map { Int.random(in: 0..<3, using: &generator) == 0 ? "\($0)  \(remark)" : $0 }
            for _ in 0..<4 { texts.insert(remark, at: .random(in: 0...texts.count, using: &generator)) }
            // Without a last line end, an added line would have to guess its own.
            texts += ["---", "{apiVersion: v1, kind: ConfigMap, metadata: {name: last}}"]
            let ends = [["\n"], ["\r\n"], ["\r"], ["\n", "\r\n", "\r"]].shuffled(using: &generator)[0]
            lines = texts.map { ($0, ends.shuffled(using: &generator)[0]) }
        }

        func index(of part: String) throws -> Int { try #require(lines.firstIndex { $0.text.contains(part) }) }

        mutating func replace(_ part: String, by new: String) throws {
            lines[try index(of: part)].text.replace(part, with: new)
        }

        mutating func insert(_ texts: [String], after part: String) throws {
            let index = try index(of: part)
            lines.insert(contentsOf: texts.map { (margin + $0, lines[index].end) }, at: index + 1)
        }

        var bytes: [UInt8] {
            let text = lines.enumerated().map { $1.text + (hasLastEnd || $0 < lines.count - 1 ? $1.end : "") }.joined()
            let units = Array(([.markedLittle, .markedBig].contains(encoding) ? "\u{FEFF}" + text : text).utf16)
            return switch encoding {
            case .utf8: Array(text.utf8)
            case .marked: [0xEF, 0xBB, 0xBF] + text.utf8
            case .latin1: units.map { UInt8($0) }
            case .little, .markedLittle: units.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
            case .big, .markedBig: units.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }
            }
        }
    }

    private static let containers = ["app", "proxy", "agent"]
    private static let variables = ["TIMEOUT", "WORKERS", "LEVEL"]

    /// The manifest in Git. It omits `replicas`, and has its lists in an order of its own.
    private static func manifest(using generator: inout SeededGenerator) -> [String] {
        var lines = ["apiVersion: apps/v1", "kind: Deployment", "metadata: {name: two}", "spec:", "  template:"]
        lines += ["    spec:", "      containers:"]
        for name in containers.shuffled(using: &generator) {
            lines += ["      - name: \(name)", "        image: \(name):1", "        env:"]
            lines += variables.shuffled(using: &generator).map { "        - {name: \($0), value: \(name)-\($0)}" }
        }
        return lines + ["  minReadySeconds: 5"]
    }

    /// The containers in the cluster, with a default and with what an overlay has added.
    private static func stored(using generator: inout SeededGenerator) -> [JSONValue] {
        (containers + ["sidecar"]).shuffled(using: &generator).map { name in
            let env: [JSONValue] = (variables + ["REGION"]).shuffled(using: &generator).map {
                ["name": .string($0), "value": .string("\(name)-\($0)")]
            }
            return ["name": .string(name), "image": .string("\(name):1"), "env": .array(env), "tty": false]
        }
    }

    private static func deployment(_ containers: [JSONValue], replicas: Int = 1) -> JSONValue {
        [
            "apiVersion": "apps/v1", "kind": "Deployment",
            "metadata": ["name": "two", "namespace": "shop", "uid": "u"],
            "spec": ["replicas": replicas.json, "template": ["spec": ["containers": .array(containers)]]],
        ]
    }

    @Test("patch --write, in files with any order of lists, encoding and line ends")
    func patch() throws {
        var generator = SeededGenerator()
        for round in 0..<150 {
            let file = File(Self.manifest(using: &generator), using: &generator)
            let old = Self.stored(using: &generator)
            let (name, variable) = (
                Self.containers.shuffled(using: &generator)[0], Self.variables.shuffled(using: &generator)[0]
            )
            let container = try #require(old.firstIndex { $0["name"] == .string(name) })
            var (expected, new, replicas) = (file, old, 1)
            var env = old[container]["env"]?.arrayValue ?? []
            let entry = try #require(env.firstIndex { $0["name"] == .string(variable) })
            switch round % 5 {
            case 0:
                new[container]["image"] = "other:2"
                try expected.replace("\(name):1", by: "other:2")
            case 1:
                env[entry]["value"] = "changed"
                try expected.replace("\(name)-\(variable)", by: "changed")
            case 2:
                env.remove(at: entry)
                expected.lines.remove(at: try file.index(of: "\(name)-\(variable)"))
            case 3:
                env.append(["name": "NEW", "value": "added"])
                let last = try Self.variables.map { try file.index(of: "\(name)-\($0)") }.max() ?? 0
                try expected.insert(["        - name: NEW", "          value: added"], after: file.lines[last].text)
            default:
                replicas = 3
                try expected.insert(["  replicas: 3"], after: "minReadySeconds")
            }
            new[container]["env"] = .array(env)
            let patches = try WriteFixture.patches(
                from: Self.deployment(old), to: Self.deployment(new, replicas: replicas),
                isStored: .random(using: &generator))
            let comment: Comment = "seed \(generator.seed), round \(round)"
            let result = try WriteFixture.applying(patches, to: file.bytes)
            try #require(result.bytes == expected.bytes && result.warnings.isEmpty, comment)
            try #require(try WriteFixture.applying(patches, to: result.bytes).bytes == expected.bytes, comment)
        }
    }

    @Test("sign, in files with any annotations, encoding and line ends")
    func sign() throws {
        var generator = SeededGenerator()
        let key = InterlockKey.signaturePrefix + "alice"
        let signature = ["    \(key): |", "      statement", "", "      signature"]
        for round in 0..<100 {
            let annotations = [
                [], ["  annotations:", "    # none yet"], ["  annotations:", "    team: ml"],
                ["  annotations:", "    \(key): earlier", "    team: ml"],
            ][round % 4]
            let file = File(
                ["apiVersion: interlock.dev/v1alpha1", "kind: GPUNodePool", "metadata:", "  name: two"] + annotations
                    + ["spec: {replicas: 4}"], using: &generator)
            var expected = file
            switch round % 4 {
            case 0: try expected.insert(["  annotations:"] + signature, after: "  name: two")
            case 1: try expected.insert(signature, after: "annotations:")
            case 2: try expected.insert(signature, after: "team: ml")
            default:
                try expected.replace("earlier", by: "|")
                try expected.insert(Array(signature.dropFirst()), after: key)
            }
            // An empty line has no indentation.
            for index in expected.lines.indices where expected.lines[index].text == "  " {
                expected.lines[index].text = ""
            }
            var edits = ManifestEdits([SourceText(name: "file", bytes: file.bytes)])
            _ = try ManifestApproval.add(
                "statement\n\nsignature\n", by: "alice", to: .gpuNodePool, ObjectKey(namespace: "ml", name: "two"),
                in: &edits)
            try #require(edits.results.map(\.bytes) == [expected.bytes], "seed \(generator.seed), round \(round)")
        }
    }
}
