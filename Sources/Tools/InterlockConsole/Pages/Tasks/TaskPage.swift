import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Summaries

/// One task: its plan, the decision, and how far it is.
struct TaskPage {
    let task: AgentTask
    let plan: PlanView
    let timeline: HTML
    /// What a rollback would do now; nil if the task cannot be rolled back.
    var rollback: Result<[TaskRollback], ClientError>?

    static func read(_ task: AgentTask, _ visit: ConsoleVisit) async throws -> ConsolePage {
        let object = GuardedObject(task)
        var page = TaskPage(
            task: task, plan: try await PlanView.read(object, visit),
            timeline: try ObjectTimeline.card(of: object, visit))
        if task.status.admission != nil, task.spec.lease == nil, task.status.grant == nil,
            !task.spec.isAppliedByRequester, [.succeeded, .failed].contains(task.status.phase)
        {
            do {
                page.rollback = .success(try await visit.session.rollback(of: task))
            } catch {
                // The visitor came for the task. Why it cannot be rolled back belongs on that one card.
                page.rollback = .failure(ClientError(error))
            }
        }
        return page.page
    }

    var page: ConsolePage {
        let (object, metadata) = (plan.object, task.metadata)
        let progress = TaskProgress(task: task, approvals: plan.summary?.approvals)
        let tone = ConsoleParts.tone(ofState: object.shownState)
        let result = object.isWaiting ? nil : object.message.map { ConsoleParts.notice(tone, HTML($0)) }
        // An approver reads the plan first. Afterwards, the first question is how far the task is.
        let (early, late): (HTML, HTML) = plan.isOpen ? ("", progress.stages) : (progress.stages, "")
        let grant: HTML? = task.status.grant.map { GrantCard(grant: $0, object: object, now: plan.now).html }
        let graph: HTML = grant == nil ? ChangeGraph(changes: task.spec.changes, steps: task.status.steps).card : ""
        let layout = plan.layout(
            above: [grant ?? ""], below: [graph, progress.steps, progress.checks], side: [undo, request])
        return ConsolePage(
            title: plan.summary?.sentence ?? "Task \(metadata.name)",
            section: plan.isOpen ? .approvals : .tasks,
            above: [
                ConsoleParts.state(object.shownState),
                HTML("span", [:], "Task \(metadata.name) in \(metadata.namespace)"),
            ],
            below: task.spec.statedObjective.map { ConsoleParts.quotation($0, as: "Objective", by: author) } ?? "",
            content: plan.notices + [early, result ?? "", layout, late, timeline], binding: plan.binding,
            impact: plan.summary?.impact)
    }

    /// Who wrote the objective and the justification.
    private var author: String { plan.object.requester ?? task.spec.agent }

    private var request: HTML {
        let (spec, object) = (task.spec, plan.object)
        let agent = ConsoleSection.path(
            of: AgentConfig.kind, ObjectKey(namespace: task.metadata.namespace, name: spec.agent))
        let lease = task.status.lease
        func time(_ time: Timestamp?) -> HTML? { time.map { ConsoleParts.time($0, now: plan.now) } }
        let facts = ConsoleParts.facts([
            ("Agent", ConsoleParts.link(spec.agent, to: agent)), ("Requester", HTML(object.requester ?? "unknown")),
            ("Requested", time(task.metadata.creationTimestamp.flatMap { Timestamp(parsing: $0) })),
            ("Deadline", task.status.phase?.isEnd == true ? nil : time(object.deadline)),
            (lease?.endedAt == nil ? "Lease ends" : "Lease ended", time(lease?.endedAt ?? lease?.until)),
            ("Sandbox", spec.sandbox.map { "from \($0.warmPool)" }),
            ("After applying", object.afterwards.map { HTML($0) }),
        ])
        return ConsoleParts.card(
            "Request", id: "request",
            [
                facts,
                spec.statedJustification.map { ConsoleParts.quotation($0, as: "Justification", by: author) }
                    ?? HTML("p", ["class": "small"], HTML("The requester has given no reason.")),
                spec.context.isEmpty ? "" : HTML("ul", ["class": "links small"], spec.context.map(Self.source)),
            ])
    }

    /// The link shows its address, because the agent chose both it and the name.
    private static func source(_ source: ContextReference) -> HTML {
        guard let address = source.uri else { return HTML("li", [:], HTML(source.name)) }
        let link = HTML("a", ["href": address, "rel": "noreferrer nofollow"], HTML(address))
        return HTML(
            "li", [:], "\(source.name): ", address.hasPrefix("https://") ? link : HTML("code", [:], HTML(address)))
    }

    private var undo: HTML {
        switch rollback {
        case nil: return ""
        case .failure(let refusal)?:
            return ConsoleParts.card("Roll back", id: "undo", [ConsoleParts.quiet(refusal.message)])
        case .success(let steps)?:
            let list = HTML(
                "ul", ["class": "links small"], steps.map { HTML("li", [:], "\($0.title): \($0.action.text)") })
            let form = ConsoleForm.form(
                "/rollback", next: plan.object.path,
                values: [
                    "namespace": task.metadata.namespace, "name": task.metadata.name,
                    "digest": task.status.admission?.digest ?? "",
                ],
                isBound: true,
                [
                    ConsoleParts.quiet(
                        "The rollback is an edit made as you. Policies evaluate it like any other edit."),
                    HTML("button", ["class": "stop"], "Roll back"),
                ])
            return steps.isEmpty
                ? ""
                : ConsoleParts.card(
                    "Roll back", id: "undo", [list, steps.contains(where: \.action.writes) ? form : ""])
        }
    }
}
