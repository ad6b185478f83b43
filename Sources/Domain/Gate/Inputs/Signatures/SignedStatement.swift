import SSHSignature

/// A statement with its signature: the value of an annotation `signatures.interlock.dev/<key>`.
///
/// The first line is the statement. The armored signature that `ssh-keygen -Y sign -n plan@interlock.dev` made over it
/// follows. Any user who may write the annotation can add it: only the signature counts.
public struct SignedStatement: Sendable, Hashable {
    public let statement: PlanStatement
    public let signature: Signature
    /// The value of the annotation, with a final line break.
    public let text: String

    /// The SSH signature namespace, which no other use has.
    public static let namespace = "plan@interlock.dev"
    /// In bytes.
    public static let maximumText = PlanStatement.maximumText + 1 + Signature.maximumArmored

    /// Joins a statement and its signature.
    ///
    /// - Throws: if the signature is not one over the statement.
    public init(statement: PlanStatement, armored: String) throws(StatementError) {
        self.statement = statement
        signature = try Self.signature(armored, statement)
        text = "\(statement.text)\n\(Self.lines(armored))\n"
        _ = try proof()
    }

    /// Parses a value. This does not verify the signature.
    public init(_ text: String) throws(StatementError) {
        guard text.utf8.count <= Self.maximumText else {
            throw StatementError(.form, "is longer than \(Self.maximumText) bytes")
        }
        let parts = text.utf8.split(
            separator: UInt8(ascii: "\n"), maxSplits: 1, omittingEmptySubsequences: false)
        statement = try PlanStatement(String(Substring(parts[0])))
        guard parts.count == 2 else {
            throw StatementError(.form, "has no signature after its first line", statement: statement)
        }
        signature = try Self.signature(String(Substring(parts[1])), statement)
        self.text = text
    }

    private static func signature(_ armored: String, _ statement: PlanStatement) throws(StatementError) -> Signature {
        do throws(SSHSignatureError) {
            return try Signature(armored: armored)
        } catch {
            throw StatementError(.form, "has a signature that cannot be used: \(error)", statement: statement)
        }
    }

    /// With LF, as YAML stores annotations, and without a final one.
    private static func lines(_ armored: String) -> String {
        String(decoding: armored.utf8.filter { $0 != UInt8(ascii: "\r") }, as: UTF8.self)
            .split(separator: "\n").joined(separator: "\n")
    }

    /// Verifies the signature.
    ///
    /// Shells and editors add a final line break to what they write, so the line may be signed with one or without.
    func proof() throws(StatementError) -> Proof {
        let line = Array(statement.text.utf8)
        do throws(SSHSignatureError) {
            do throws(SSHSignatureError) {
                return try signature.verify(line, namespace: Self.namespace)
            } catch {
                return try signature.verify(line + [UInt8(ascii: "\n")], namespace: Self.namespace)
            }
        } catch {
            throw StatementError(.signature, "has an invalid signature: \(error)", statement: statement)
        }
    }

    public static func == (left: SignedStatement, right: SignedStatement) -> Bool {
        left.text.utf8.elementsEqual(right.text.utf8)
    }

    public func hash(into hasher: inout Hasher) {
        for byte in text.utf8 { hasher.combine(byte) }
    }
}
