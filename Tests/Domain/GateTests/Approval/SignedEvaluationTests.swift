import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite("Signed results of evaluations")
struct SignedEvaluationTests {
    private let key: StatementSigner = {
        var key = StatementSigner()
        key.namespace = SignedEvaluation.namespace
        return key
    }()
    private static let revision = "sha256:" + String(repeating: "a", count: 64)

    private func result(revision: String = Self.revision, suite: String = "safety", by principal: String = "ci")
        throws -> SignedEvaluation
    {
        SignedEvaluation(
            revision: revision, suite: suite, score: try #require(FixedDecimal(parsing: "0.93")), principal: principal)
    }

    private func verify(_ text: String, _ signers: [Signer]? = nil) -> Result<SignedEvaluation, StatementError> {
        SignedEvaluation.verify(
            text, revision: Self.revision, suite: "safety", signers: signers ?? [key.signer("ci")])
    }

    @Test("a result counts with a signature by a key of the policy", arguments: ["", "\n"])
    func accepts(_ end: String) throws {
        let result = try result()
        let read = try verify(result.text + "\n" + key.sign(result.text + end)).get()
        #expect(read == result)
    }

    @Test("another score than the signed one does not count")
    func altered() throws {
        let text = try result().text
        let altered = text.replacing("0.93", with: "0.99") + "\n" + (try key.sign(text))
        #expect(throws: StatementError.self) { try verify(altered).get() }
    }

    @Test("a result for another revision or evaluation does not count")
    func others() throws {
        for other in [try result(revision: "sha256:b"), try result(suite: "contract")] {
            let text = other.text + "\n" + (try key.sign(other.text))
            let error = #expect(throws: StatementError.self) { try verify(text).get() }
            #expect(error?.description.contains("is for a different revision or evaluation") == true)
        }
    }

    @Test("only a listed key counts, for its own principal, and in the namespace of evaluations")
    func signers() throws {
        let result = try result()
        let text = result.text + "\n" + (try key.sign(result.text))
        for signers in [[], [StatementSigner().signer("ci")], [key.signer("another")]] {
            #expect(throws: StatementError.self) { try verify(text, signers).get() }
        }
        var approving = key
        approving.namespace = "plan@interlock.dev"
        let approval = result.text + "\n" + (try approving.sign(result.text))
        #expect(throws: StatementError.self) { try verify(approval).get() }
    }

    @Test(
        "any other text is refused with a sentence",
        arguments: ["", "0.93", "{}\n", "{}\nx", "\n\n", "[1]\n-----BEGIN"])
    func refuses(_ text: String) {
        let error = #expect(throws: StatementError.self) { try verify(text).get() }
        #expect(error?.description.isEmpty == false)
    }
}
