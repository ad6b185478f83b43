import Differences
import Gate
import InterlockAPI
import InterlockClient
import InterlockReports
import KubeCore
import Text

/// Runs approve and deny with a signature.
struct SignedAnswer {
    let verb: AnswerVerb
    let answer: AnswerOptions
    let signing: SigningOptions

    /// Standard error if standard output has JSON or YAML.
    private var messages: Terminal {
        signing.prints ? .standardError(environment: ConnectionOptions.environment) : answer.output.messages
    }

    func give() async throws {
        let signed = try signing.attached()
        let consent = Consent.to(
            verb, yes: answer.yes, names: answer.digest, canAsk: Confirmation.standard().isPossible)
        if signed == nil, case .refused(let message) = consent { throw CommandExit.error(message) }
        // A statement that was signed elsewhere names its object by the UID.
        let address = try signed == nil ? answer.address(consent) : answer.target.address()
        try await answer.connection.withObject(address) { session, reference in
            let caller: Caller
            let signature: AttachedSignature
            if let signed {
                caller = try await session.caller()
                signature = try await attach(signed, to: reference, session)
            } else {
                (signature, caller) = try await sign(reference, session, consent)
            }
            if let reason = try await session.reasonNotToWrite(signature, verb) { throw CommandExit.error(reason) }
            if signing.prints {
                print(signature.yaml, terminator: "")
                return
            }
            let digest = try await session.write(signature, caller: caller)
            switch answer.output.output {
            case .json, .yaml: answer.output.write(signature.json(currentDigest: digest))
            case .text: signature.lines(currentDigest: digest).forEach { messages.line($0) }
            }
            guard digest == signature.signed.statement.digest else { throw CommandExit(code: .error, message: nil) }
            await answer.showOutcome(of: signature.object, digest: signature.signed.statement.digest, session)
        }
    }

    private func sign(_ reference: GuardedReference, _ session: ClusterSession, _ consent: Consent) async throws -> (
        AttachedSignature, Caller
    ) {
        guard let key = signing.key else { throw CommandExit.error("there is no key to sign with") }
        let confirmation = Confirmation.standard()
        let program = try SigningProgram(environment: ConnectionOptions.environment)
        let draft = try await session.statement(
            StatementRequest(
                verb: verb, object: reference, justification: try answer.message(), digest: answer.digest,
                principal: signing.terms.principal, validFor: signing.terms.validFor ?? StatementTerms.usual))
        var differences: [ChangeDifference] = []
        if answer.output.output == .text || consent == .ask {
            differences = await session.differences(of: draft.object)
            messages.lines(StatementReport(terminal: messages).preview(draft, differences: differences))
        }
        let noun = verb == .deny ? "denial" : "approval"
        let question = "Sign the \(noun) of plan \(DigestText.short(draft.plan.digest)) of \(draft.object.title)?"
        func confirms() -> Bool {
            guard verb != .deny else { return confirmation.agrees(to: question) }
            return confirmation.approves(
                draft.object.summary, of: draft.object, differences: differences, question: question)
        }
        guard !answer.needsQuestion(consent, verb, differences) || confirms() else {
            throw CommandExit.error("nothing was signed")
        }
        let signed = try await program.signed(draft.statement, with: key)
        return (AttachedSignature(signed, on: draft.object, owner: draft.caller.user), draft.caller)
    }

    func attach(
        _ signed: SignedStatement, to reference: GuardedReference, _ session: ClusterSession
    ) async throws -> AttachedSignature {
        let statement = signed.statement
        guard (statement.answer == .deny) == (verb == .deny) else {
            let other = statement.answer == .deny ? AnswerVerb.deny : .approve
            throw CommandExit.error(
                "the statement contains the answer \(statement.answer.rawValue); use \(Invocation.command(other.rawValue))"
            )
        }
        let (object, _) = try await session.answerable(verb, reference, digest: statement.digest)
        guard object.metadata.uid.utf8.elementsEqual(statement.task.utf8) else {
            throw CommandExit.error(
                """
                the statement is for the object with the UID \(statement.task), but \(object.title) has another UID; sign a \
                new statement
                """)
        }
        return AttachedSignature(signed, on: object, owner: statement.principal)
    }
}

extension SigningProgram {
    func signed(_ statement: PlanStatement, with key: String) async throws -> SignedStatement {
        let armored = try await sign(statement.text, with: key)
        do throws(StatementError) {
            return try SignedStatement(statement: statement, armored: armored)
        } catch {
            throw CommandExit.error("the signature that ssh-keygen created cannot be used: the statement \(error)")
        }
    }
}
