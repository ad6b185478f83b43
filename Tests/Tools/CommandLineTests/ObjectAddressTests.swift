import ArgumentParser
import Testing

@testable import InterlockClient
@testable import interlock

@Suite("Objects as people name them")
struct ObjectAddressTests {
    private func read(_ words: [String]) throws -> String {
        let address = try ObjectArguments.parse(words).address()
        return "\(address.kinds.map(\.rawValue).joined(separator: "|")) \(address.namespace ?? "-") \(address.name)"
    }

    @Test(
        "kinds go by our words and by every name that kubectl takes, with a slash or a space",
        arguments: [
            (["fix-latency"], "task|pool|agent - fix-latency"), (["agenttask/a"], "task - a"),
            (["atask/a"], "task - a"),
            (["task/shop/a"], "task shop a"), (["agenttasks.interlock.dev/a"], "task - a"),
            (["agenttasks.v1alpha1.interlock.dev/a"], "task - a"), (["gpool/h100"], "pool - h100"),
            (["GPUNodePool/h100"], "pool - h100"), (["pool/h100"], "pool - h100"), (["agentconfigs/x"], "agent - x"),
            (["gpool", "h100"], "pool - h100"), (["agent", "a"], "agent - a"),
            (["AgentTask", "shop/a"], "task shop a"),
        ])
    func known(words: [String], expected: String) throws {
        #expect(try read(words) == expected)
    }

    @Test(
        "other words are refused",
        arguments: [
            [], [""], ["pod", "x"], ["gpool/h100", "x"], ["gpool", "a", "b"], ["gpool/"], ["pool//x"], ["pool/a/b/c"],
        ])
    func otherWords(words: [String]) {
        #expect(throws: (any Error).self) { try ObjectArguments.parse(words) }
    }

    @Test(
        "a refusal says what to write",
        arguments: [
            ("pol/h100", "did you mean pool/h100?"), ("shop/x", "such as task/shop/x"),
            ("policy/x", "does not support policies"),
        ])
    func advice(text: String, expected: String) {
        let error = #expect(throws: ClientError.self) { try ObjectAddress(parsing: text, accepting: NamedKind.guarded) }
        #expect(error?.message.hasSuffix(expected) == true, "\(error?.message ?? "")")
    }

    @Test("an address and -n must name the same namespace")
    func namespaces() throws {
        let address = try ObjectAddress.guarded("pool/shop/h100")
        #expect(try address.namespace(besides: nil) == "shop" && address.namespace(besides: "shop") == "shop")
        #expect(throws: ClientError.self) { try address.namespace(besides: "lab") }
    }

    @Test(
        "where files are taken, too, a file that exists or has the name of one is no object",
        arguments: [
            ("pool/shop/h100", false, "h100"), ("h100", false, "h100"), ("h100", true, nil),
            ("pools/h100.yaml", false, nil),
            ("h100.yaml", false, nil), ("./pool/h100", false, nil), ("-", false, nil), ("pools/", false, nil),
        ] as [(String, Bool, String?)])
    func files(text: String, exists: Bool, name: String?) throws {
        #expect(try ObjectAddress.unlessFile(text, exists: exists, of: .pool)?.name == name)
    }

    @Test(
        "options before the command belong to the command, and a later one wins",
        arguments: [
            ("-n shop pending -n lab", "pending -n shop -n lab"), ("--context=a -A why x", "why --context=a -A x"),
            ("-n shop agent -o json promote x", "agent promote -n shop -o json x"), ("-n shop pendng", "pendng"),
            ("why x -n shop", "why x -n shop"), ("--version", "--version"), ("-n", "-n"),
            ("prices -n shop h100", "prices -n shop h100"),
        ])
    func leading(typed: String, expected: String) {
        let words = LeadingOptions.moved(in: typed.split(separator: " ").map(String.init), of: Interlock.self)
        #expect(words.joined(separator: " ") == expected)
    }
}
