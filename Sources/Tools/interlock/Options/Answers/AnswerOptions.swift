import ArgumentParser
import Differences
import Gate
import InterlockAPI
import InterlockClient
import InterlockReports
import KubeCore
import Summaries
import Text

/// The options of approve, deny and break-glass.
struct AnswerOptions: ParsableArguments {
    @OptionGroup var target: ObjectArguments

    @Option(
        name: [.customShort("m"), .customLong("message")],
        help: ArgumentHelp("The reason, which is recorded with the decision.", valueName: "text"))
    var justification: String?

    @Option(
        help: ArgumentHelp(
            "Proceed only if the plan still has this digest (at least 12 hex digits).", valueName: "digest"))
    var digest: String?

    @Flag(name: [.customShort("y"), .long], help: "Do not ask for confirmation.")
    var yes = false

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func validate() throws {
        if let justification, justification.allSatisfy(\.isWhitespace) {
            throw ValidationError("--message is empty; give a reason for your decision")
        }
    }

    /// A statement that was signed elsewhere contains its own message, so the option is not always required.
    func message() throws -> String {
        guard let justification else { throw CommandExit.error("give a reason for your decision with --message") }
        return justification
    }

    /// A name alone can also be a pool's or an agent's, if the user will see the plan or has named it.
    func address(_ consent: Consent) throws -> ObjectAddress {
        let address = try target.address()
        return consent == .ask || digest != nil ? address : address.withoutGuessing
    }

    func give(_ verb: AnswerVerb, on terms: ApproverTerms? = nil) async throws {
        let confirmation = Confirmation.standard()
        let consent = Consent.to(verb, yes: yes, names: digest, canAsk: confirmation.isPossible)
        if case .refused(let message) = consent { throw CommandExit.error(message) }
        let justification: String = (terms.map { $0.text + " " } ?? "") + (try message())
        let report = AnswerReport(terminal: output.messages)
        try await connection.withObject(try address(consent)) { session, reference in
            let request = AnswerRequest(verb: verb, object: reference, justification: justification, digest: digest)
            let check = try await session.check(try await session.draft(request))
            var differences: [ChangeDifference] = []
            if output.output == .text || consent == .ask {
                if check.draft.summary != nil { differences = await session.differences(of: check.draft.object) }
                report.terminal.lines(
                    report.preview(check.draft, differences: differences) + (terms.map(report.preview) ?? []))
            }
            if let reason = check.reason, !check.isWritten { throw CommandExit.error(reason) }
            guard !needsQuestion(consent, verb, differences) || Self.confirms(check.draft, differences, confirmation)
            else {
                throw CommandExit.error("nothing was written")
            }
            var draft: AnswerDraft = check.draft
            if let terms {
                draft = try await output.whileShowing("Waiting for the plan with your terms…") {
                    try await session.draft(afterStating: terms, in: check.draft, request)
                }
                if output.output == .text { report.terminal.lines(RequestReport(draft.object).planLines) }
            }
            let given = try await session.write(draft)
            if let reason = check.reason { throw CommandExit.error(reason) }
            switch output.output {
            case .json, .yaml: output.write(given.json)
            case .text: report.terminal.lines(report.written(given))
            }
            if let message = given.outdatedMessage {
                throw output.output != .text ? CommandExit.error(message) : CommandExit(code: .error, message: nil)
            }
            await showOutcome(of: draft.object, digest: draft.digest, session)
        }
    }

    /// `--yes` does not cover a change that could not be shown, unless the user has named its digest.
    func needsQuestion(_ consent: Consent, _ verb: AnswerVerb, _ differences: [ChangeDifference]) -> Bool {
        guard consent == .given else { return true }
        guard verb != .deny, let warning = Confirmation.warning(about: differences) else { return false }
        if digest != nil { Terminal.writeError("interlock: warning: \(warning)") }
        return digest == nil
    }

    /// Waits for the controller, to say whether the change starts or who is still missing.
    func showOutcome(of object: GuardedObject, digest: String, _ session: ClusterSession) async {
        guard output.output == .text else { return }
        var now: GuardedObject?
        do {
            now = try await output.whileShowing("Waiting for the controller…") {
                try await session.counted(after: object, limit: .seconds(3))
            }
        } catch {
            // The answer is written, so the command has succeeded.
            Terminal.writeError("interlock: warning: \(ClientError(error).message)")
        }
        output.terminal.lines(AnswerReport(terminal: output.terminal).outcome(of: object, digest: digest, now: now))
    }

    static func confirms(_ draft: AnswerDraft, _ differences: [ChangeDifference], _ confirmation: Confirmation) -> Bool
    {
        let plan = "plan \(DigestText.short(draft.digest)) of \(draft.object.title)"
        let user = printable(draft.caller.user)
        switch draft.verb {
        case .approve where draft.isReview: return confirmation.agrees(to: "Confirm the review of \(plan) as \(user)?")
        case .approve:
            return confirmation.approves(
                draft.summary, of: draft.object, differences: differences, question: "Approve \(plan) as \(user)?")
        case .deny: return confirmation.agrees(to: "Deny \(plan) as \(user)?")
        case .breakGlass:
            let deleted = (draft.summary?.deletedNames ?? []).filter { $0 != draft.object.metadata.name }
            return confirmation.types(
                draft.object.metadata.name, after: "This approves \(plan) without the missing approvals.")
                && deleted.allSatisfy { confirmation.types(printable($0), after: "The plan deletes \(printable($0)).") }
        }
    }
}
