import ArgumentParser
import Differences
import InterlockAPI
import Synchronization
import Testing

@testable import InterlockClient
@testable import ToolFixtures
@testable import interlock

@Suite("What an approver types")
struct ConfirmationTests {
    private func confirms(
        _ verb: AnswerVerb = .approve, deleting names: [String] = [], isVerified: Bool = true, typing lines: [String]
    ) -> Bool {
        let task = ApprovingFixture.task("x") { task in
            for name in names {
                var change = PlannedChange()
                (change.name, change.target, change.operation) = (name, name, .delete)
                task.status.plan?.changes.append(change)
            }
        }
        let draft = AnswerDraft(
            verb: verb, object: GuardedObject(task), digest: ApprovingFixture.digest, caller: ApprovingFixture.alice,
            eligibility: .counts([]), annotations: [:])
        var difference = ChangeDifference(change: "scale", lines: [])
        difference.isVerified = isVerified
        let rest = Mutex(lines[...])
        return AnswerOptions.confirms(draft, [difference], Confirmation { _ in rest.withLock { $0.popFirst() } })
    }

    @Test("y approves a change, but a deletion needs the name of each object")
    func deletion() {
        #expect(confirms(typing: ["y"]))
        #expect(!confirms(deleting: ["l40s"], typing: ["y"]))
        #expect(confirms(deleting: ["l40s"], typing: ["l40s"]))
        #expect(!confirms(deleting: ["l40s", "a100"], typing: ["l40s", "l40s"]))
        #expect(confirms(deleting: ["l40s", "a100"], typing: ["l40s", "a100"]))
    }

    @Test("an emergency does not skip the name, and a denial needs none")
    func otherAnswers() {
        #expect(!confirms(.breakGlass, deleting: ["l40s"], typing: ["x"]))
        #expect(confirms(.breakGlass, deleting: ["l40s"], typing: ["x", "l40s"]))
        #expect(confirms(.deny, deleting: ["l40s"], typing: ["y"]))
    }

    @Test("y does not approve a change that could not be shown")
    func unverified() {
        #expect(!confirms(isVerified: false, typing: ["y"]))
        #expect(confirms(isVerified: false, typing: ["x"]))
    }

    @Test("--yes covers a change that could not be shown only with its digest")
    func yes() throws {
        var difference = ChangeDifference(change: "scale", lines: [])
        let (plain, named) = (
            try AnswerOptions.parse(["x", "-y"]),
            try AnswerOptions.parse(["x", "--digest", "3f2a9c013f2a"])
        )
        #expect(!plain.needsQuestion(.given, .approve, [difference]))
        difference.isVerified = false
        #expect(
            plain.needsQuestion(.given, .approve, [difference]) && !plain.needsQuestion(.given, .deny, [difference]))
        #expect(!named.needsQuestion(.given, .approve, [difference]))
    }
}
