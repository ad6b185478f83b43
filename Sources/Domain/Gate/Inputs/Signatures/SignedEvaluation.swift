import InterlockAPI
import JSON
import KubeCore
import SSHSignature

/// The result of an evaluation, signed by who ran it: the value of an annotation `evaluations.interlock.dev/<suite>`.
///
/// The first line is the statement in JSON. The armored signature that `ssh-keygen -Y sign -n evaluation@interlock.dev` made
/// over it follows.
public struct SignedEvaluation: Sendable, Hashable {
    /// The SSH signature namespace, so that no other signature counts as a result.
    public static let namespace = "evaluation@interlock.dev"
    public static let kind = "EvaluationStatement"

    /// Digest of what was evaluated.
    public let revision: String
    public let suite: String
    public let score: FixedDecimal
    public let principal: String

    public init(revision: String, suite: String, score: FixedDecimal, principal: String) {
        (self.revision, self.suite, self.score, self.principal) = (revision, suite, score, principal)
    }

    /// The line to sign. Each result has exactly one (RFC 8785).
    public var text: String {
        let json: JSONValue = [
            "apiVersion": .string(PlanStatement.apiVersion), "kind": .string(Self.kind),
            "principal": .string(principal),
            "revision": .string(revision), "score": .string("\(score)"), "suite": .string(suite),
        ]
        return String(decoding: json.canonicalBytes(), as: UTF8.self)
    }

    /// Reads an annotation, which anybody may have written.
    ///
    /// - Parameter signers: those of the policy that requires the evaluation.
    public static func verify(
        _ annotation: String, revision: String, suite: String, signers: [Signer]
    ) -> Result<SignedEvaluation, StatementError> {
        do throws(StatementError) {
            let parts = annotation.utf8.split(separator: UInt8(ascii: "\n"), maxSplits: 1)
            guard annotation.utf8.count <= SignedStatement.maximumText, parts.count == 2 else {
                throw StatementError(.form, "is not a signed result")
            }
            let line = String(Substring(parts[0]))
            let result = try SignedEvaluation(line)
            guard result.revision == revision, result.suite == suite else {
                throw StatementError(.object, "is for a different revision or evaluation")
            }
            do throws(SSHSignatureError) {
                let signature = try Signature(armored: String(Substring(parts[1])))
                var keys: [PublicKey] = []
                for signer in signers where signer.principal.utf8.elementsEqual(result.principal.utf8) {
                    keys.append(try PublicKey(openSSH: signer.publicKey))
                }
                guard keys.contains(signature.key) else {
                    throw SSHSignatureError("the policy lists no such key for \(result.principal)")
                }
                do throws(SSHSignatureError) {
                    _ = try signature.verify(Array(line.utf8), namespace: namespace)
                } catch {
                    // Shells and editors add a final line break to what they write.
                    _ = try signature.verify(Array(line.utf8) + [UInt8(ascii: "\n")], namespace: namespace)
                }
            } catch {
                throw StatementError(.signature, "does not count: \(error)")
            }
            return .success(result)
        } catch {
            return .failure(error)
        }
    }

    private init(_ line: String) throws(StatementError) {
        let json: JSONValue
        do throws(JSONError) {
            json = try JSONValue(parsing: line, limits: JSONLimits(maximumDepth: 4))
        } catch {
            throw StatementError(.form, "does not begin with a JSON result (\(error.message))")
        }
        guard let score = json["score"]?.stringValue.flatMap(FixedDecimal.init(parsing:)) else {
            throw StatementError(.form, "has no score")
        }
        self.init(
            revision: json["revision"]?.stringValue ?? "", suite: json["suite"]?.stringValue ?? "", score: score,
            principal: json["principal"]?.stringValue ?? "")
        guard text.utf8.elementsEqual(line.utf8) else {
            throw StatementError(.form, "is not in the format that interlock agent evaluation writes")
        }
    }
}
