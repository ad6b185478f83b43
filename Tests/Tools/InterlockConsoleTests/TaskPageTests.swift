import Differences
import HTML
import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import InterlockClient
@testable import InterlockConsole

@Suite("The page of a task")
struct TaskPageTests {
    private func text(
        _ task: AgentTask, approval: ApproverEligibility = .counts([]), isVerified: Bool = true, link: String? = nil
    ) -> String {
        let object = GuardedObject(task)
        var difference = ChangeDifference(change: task.spec.changes[0].name, lines: [])
        difference.isVerified = isVerified
        let plan = PlanView(
            object: object, summary: object.summary, differences: [difference],
            reader: ReportReader(user: "alice", approval: approval, denial: .counts([])), user: "alice",
            linkedDigest: link,
            now: WaitingPlan.now)
        return WaitingPlan.text(of: TaskPage(task: task, plan: plan, timeline: "").page)
    }

    private static let approve = #"value="approve""#

    @Test("the page and its form name the digest that is shown")
    func bound() {
        let (text, digest) = (text(WaitingPlan.task("one", pool: "h100")), WaitingPlan.digest("a"))
        #expect(text.contains(#"data-binding="\#(digest)""#) && text.contains(#"name="digest" value="\#(digest)""#))
        #expect(text.contains(Self.approve) && !text.contains(#"name="confirm""#))
    }

    @Test("the title is the computed change, and the requester's text is a quotation with its author")
    func title() {
        var task = WaitingPlan.task("one", pool: "h100")
        (task.spec.objective, task.spec.justification) = ("<b>Harmless", "Trust me")
        task.metadata.annotations[InterlockKey.requestedBy] = "bot"
        let page = text(task)
        let title = page.split(separator: #"<h1 data-fact="Change">"#).dropFirst().first?.prefix { $0 != "<" } ?? ""
        #expect(title.contains("h100") && title.contains("4 nodes") && !title.contains("Harmless"))
        for (fact, words) in [("Objective", "&lt;b&gt;Harmless"), ("Justification", "Trust me")] {
            #expect(page.contains("\(words)</blockquote><figcaption>\(fact) stated by <strong>bot</strong>"))
        }
        task.status.plan = nil
        #expect(text(task).contains(">Task one</h1>"))
    }

    @Test("the effects of all changes and the diff precede the decision, and no link skips them")
    func order() throws {
        var task = WaitingPlan.task("one", pool: "h100")
        var second = PlannedChange()
        (second.name, second.kind, second.target) = ("second", .configMap, "db")
        second.effects = [
            PlannedEffect(.accessGained, "uses Secret <b>"), PlannedEffect(.dataLost, "deletes a volume"),
        ]
        task.status.plan?.changes.append(second)
        let page: String = text(task)
        let marks: [String] = [
            "Data lost", "ConfigMap db: deletes a volume", "Access gained", "ConfigMap db: uses Secret &lt;b&gt;",
            #"data-fact="Cost""#, #"id="change-0""#, Self.approve, #"id="request""#, #"id="background""#,
            #"class="progress""#,
        ]
        let places: [String.Index] = try marks.map { try #require(page.firstRange(of: $0), "\($0)").lowerBound }
        #expect(places == places.sorted())
        #expect(!page.contains("#decision"))
    }

    @Test("a lease is offered only for a change that adds pods")
    func lease() {
        func isOffered(_ difference: FieldDifference) -> Bool {
            var task = WaitingPlan.task("one", pool: "h100")
            task.status.plan?.changes[0].kind = TargetKind(group: "apps", name: "Deployment")
            task.status.plan?.changes[0].uid = "u"
            task.status.plan?.changes[0].differences = [difference]
            return text(task).contains(#"value="lease""#)
        }
        #expect(isOffered(FieldDifference(path: "/spec/replicas", from: 1, to: 3)))
        #expect(!isOffered(FieldDifference(path: "/spec/replicas", from: 3, to: 1)))
        #expect(!isOffered(FieldDifference(path: "/spec/template/spec/hostPID", from: nil, to: true)))
    }

    @Test("a deletion asks for its name")
    func deletion() {
        let text = text(WaitingPlan.task("one", pool: "ranker", impact: .destructive))
        #expect(text.contains("To approve, type <code>ranker</code>") && text.contains(#"name="confirm""#))
    }

    @Test(
        "there is no Approve for a plan that cannot be shown whole, is planned again, or is not the reader's to approve"
    )
    func withoutButton() {
        var task = WaitingPlan.task("one", pool: "h100")
        #expect(!text(task, isVerified: false).contains(Self.approve))
        let refused = text(task, approval: .no("you asked for it"))
        #expect(
            !refused.contains(Self.approve) && refused.contains("you asked for it")
                && refused.contains(#"value="deny""#))
        task.metadata.generation += 1
        #expect(!text(task).contains(Self.approve) && text(task).contains("being planned again"))
    }

    @Test("after the reader's approval, the page says so")
    func approved() {
        var task = WaitingPlan.task("one", pool: "h100")
        var given = GivenApproval()
        (given.by, given.digest, given.counts) = ("alice", WaitingPlan.digest("a"), true)
        task.status.approvals?.given = [given]
        task.status.approvals?.needed[0].have = 1
        let text = text(task, approval: .no("you already approved it"))
        #expect(
            text.contains("You approved this plan. Approvals: 1 of 2.") && !text.contains(Self.approve)
                && !text.contains("cannot approve"))
    }

    @Test("a link to an earlier plan says that it changed, and why")
    func linked() {
        var task = WaitingPlan.task("one", pool: "h100")
        task.status.plan?.previous = [
            PreviousPlan(digest: WaitingPlan.digest("b"), reason: "the prices changed", at: nil)
        ]
        #expect(text(task, link: WaitingPlan.digest("b")).contains("you last saw it</strong>: the prices changed"))
        #expect(!text(task, link: WaitingPlan.digest("a")).contains("you last saw it"))
    }

    @Test("only an https address of the context is a link, and changes in a circle are drawn")
    func ofAgent() {
        var task = WaitingPlan.task("one", pool: "h100")
        task.spec.context = ["https://wiki.example/a", "javascript:alert(1)", "/halt"].map { address in
            var source = ContextReference()
            (source.name, source.uri) = ("source", address)
            return source
        }
        task.spec.changes[0].dependsOn = [task.spec.changes[0].name]
        let text = text(task)
        #expect(text.contains(#"href="https://wiki.example/a""#) && text.contains(#"class="graph""#))
        #expect(text.contains("<code>javascript:alert(1)</code>") && text.contains("<code>/halt</code>"))
    }
}
