import HTML
import InterlockAPI
import InterlockClient
import KubeCore

/// What the pages of a pool and of an agent have in common.
struct ObjectParts {
    let plan: PlanView

    private static let mostTasks: Int = 8
    /// Conditions that are a trouble while they are true, with their names for people.
    private static let troubles: [String: String] = [
        ConditionType.outOfBounds: "Out of bounds", ConditionType.conflict: "Conflict", ConditionType.drift: "Drift",
        ConditionType.draining: "Draining", ConditionType.nodesHeld: "Node removal blocked",
        ConditionType.leaseEnding: "Lease ending soon", ConditionType.circuitBreakerOpen: "Circuit breaker open",
        ConditionType.flagsOff: "Dangerous features disabled", ConditionType.endpointsFailing: "All endpoints failing",
    ]

    private var object: GuardedObject { plan.object }

    func above(_ noun: String) -> [HTML] {
        [ConsoleParts.state(object.state), HTML("span", [:], "\(noun) in \(object.metadata.namespace)")]
    }

    /// Why it is not ready, and what else is wrong.
    ///
    /// - Parameter told: a message that another part of the page has.
    func notices(_ conditions: [Condition], without told: String? = nil) -> [HTML] {
        let tone = ConsoleParts.tone(ofState: object.state)
        let troubles = conditions.filter { $0.status == .yes }.compactMap { condition in
            Self.troubles[condition.type].map { (title: $0, message: condition.message) }
        }
        let isTold = plan.isOpen || tone == .good || troubles.contains { $0.message == object.message }
        let state = isTold || object.message == told ? nil : object.message.map { ConsoleParts.notice(tone, HTML($0)) }
        return [state ?? ""]
            + troubles.map {
                ConsoleParts.notice(.wait, HTML([HTML("strong", [:], "\($0.title): "), HTML($0.message)]))
            }
    }

    /// The edit that waits, or that was denied or held; empty if the spec is admitted.
    var edit: HTML {
        if plan.isOpen { return plan.html }
        guard let digest = object.plan?.digest, digest != object.admittedBy?.digest else { return "" }
        let isDenied = object.state == ConditionReason.denied
        let heading = ConsoleParts.inline([
            ConsoleParts.badge(isDenied ? "Denied edit" : "Edit not admitted", isDenied ? .danger : .wait),
            plan.sentence,
        ])
        return HTML(
            "div", ["class": "stack", "id": "edit"],
            [heading] + plan.notices + [plan.layout(above: [], below: [], side: [])])
    }

    func layout(main: [HTML], side: [HTML]) -> HTML {
        HTML(
            "div", ["class": "split", "id": "details"], HTML("div", ["class": "stack"], main),
            HTML("div", ["class": "stack"], side))
    }

    /// Those that wait, and then the newest.
    func tasks(_ tasks: Result<[AgentTask], ClientError>, title: String, all address: PageAddress? = nil) -> HTML {
        switch tasks {
        case .failure(let refusal):
            return ConsoleParts.card(title, id: "tasks", [ConsoleParts.notice(.wait, HTML(refusal.message))])
        case .success(let tasks):
            let sorted = TasksPage.newestFirst(tasks.map { GuardedObject($0) })
            let shown = Array((sorted.filter(\.isWaiting) + sorted.filter { !$0.isWaiting }).prefix(Self.mostTasks))
            let all = address ?? PageAddress(ConsoleSection.tasks.path, query: ["q": object.metadata.name])
            return ConsoleParts.card(
                title, id: "tasks",
                aside: tasks.count > shown.count
                    ? ConsoleParts.link("View all \(tasks.count.groupedText)", to: all.text) : "",
                [shown.isEmpty ? ConsoleParts.quiet("No tasks.") : TasksPage.table(shown, now: plan.now)])
        }
    }
}
