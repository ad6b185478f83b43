import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Summaries
import Text

/// What waits for people, and what they have decided.
struct ApprovalsPage {
    let queue: Queue
    let address: PageAddress
    /// Which namespaces were read.
    let scope: String
    let now: Timestamp

    static func read(_ visit: ConsoleVisit) async throws -> ConsolePage {
        ApprovalsPage(queue: try await Queue.read(visit), address: visit.address, scope: visit.scope, now: visit.now)
            .page
    }

    private enum View: String { case mine, all, decided }

    private var order: PendingOrder { address["order"].flatMap(PendingOrder.init) ?? .danger }

    var page: ConsolePage {
        let mine = queue.entries.count(where: \.isForVisitor)
        // An empty first view must not look as if nothing waits.
        let view = address["view"].flatMap(View.init) ?? (mine > 0 ? .mine : .all)
        let decided = queue.decided
        let views: [(View, String, Int)] = [
            (.mine, "For me", mine), (.all, "All", queue.count), (.decided, "Decided", decided.count),
        ]
        let tabs = ConsoleParts.tabs(
            "Views",
            views.map { .init(title: $1, count: $2, address: address.with("view", $0.rawValue), isCurrent: $0 == view) }
        )
        let orders: [(PendingOrder, String)] = [(.danger, "Highest impact"), (.cost, "Highest cost"), (.age, "Oldest")]
        let sorting = ConsoleParts.tabs(
            "Order",
            orders.map { .init(title: $1, address: address.with("order", $0.rawValue), isCurrent: $0 == order) })
        let toolbar = HTML("div", ["class": "toolbar"], tabs, view == .decided || queue.count < 2 ? "" : sorting)
        let drains: HTML = DrainsCard(drains: queue.drains, isOverview: true, now: now).html
        return ConsolePage(
            title: "Approvals", section: .approvals, below: HTML(headline(mine: mine)),
            content: [StuckCard(items: queue.stuck?.items ?? [], now: now).html, drains, toolbar]
                + (view == .decided ? DecidedPlan.list(decided, at: address, now: now) : list(view)),
            waiting: queue.count)
    }

    /// It has no sum of the costs: plans for one object exclude each other, and a saving pays for no increase.
    private func headline(mine: Int) -> String {
        guard queue.count > 0 else { return "Nothing is pending \(scope)." }
        let deletions = queue.entries.count { $0.impact == .destructive }
        return "\(queue.count.groupedText) \(queue.count == 1 ? "item is pending" : "items are pending") \(scope)"
            + (mine < queue.count ? ", \(mine.groupedText) for you." : ".")
            + (deletions > 0 ? " \(deletions.groupedText) \(deletions == 1 ? "is" : "are") destructive." : "")
    }

    private func list(_ view: View) -> [HTML] {
        let entries = queue.sorted(by: order).filter { view == .all || $0.isForVisitor }
        guard !entries.isEmpty else {
            return [
                queue.count == 0
                    ? ConsoleParts.empty(
                        "No pending approvals", "Changes that require approval appear here automatically.")
                    : ConsoleParts.empty(
                        "Nothing is pending for you",
                        "The pending changes need other approvers, or you have already responded.")
            ]
        }
        let paging = Paging(total: entries.count, at: address)
        return [HTML("ol", ["class": "queue"], entries[paging.range].map(row)), paging.html]
    }

    private func row(_ entry: Queue.Entry) -> HTML {
        guard let object = entry.listed.decoded() else { return "" }
        guard object.isWaiting, let summary = object.summary else { return row(ofOther: object) }
        var about = [object.metadata.namespace, object.asker.isEmpty ? "" : "by \(object.asker)"]
        let rivals = queue.rivals(of: entry)
        if rivals > 0 { about.append("\(NumberText.count(rivals, "other plan")) for the same object") }
        var objective = object.objective
        if case .no(let reason)? = entry.eligibility {
            about.append(reason)
            objective = nil
        }
        let address = PageAddress(
            object.path, query: ["plan": String(DigestText.digits(of: summary.digest).prefix(12))])
        let time = entry.expires.map { HTML(["expires ", ConsoleParts.time($0, now: now)]) } ?? asked(object)
        return HTML(
            "li", ["class": summary.impact == .destructive ? "destructive" : nil],
            HTML("div", ["class": "impact"], ConsoleParts.impact(summary.impact)),
            what(summary.headline, at: address.text, about: about, objective: objective),
            ConsoleParts.cost(of: summary, style: "cost"),
            HTML("div", ["class": "term"], HTML(summary.term.text)),
            ConsoleParts.lines(ConsoleParts.approvals(summary.approvals), time, style: "answers"))
    }

    private func row(ofOther object: GuardedObject) -> HTML {
        let (badge, detail): (HTML, String?) =
            switch object.attention {
            case .promotion?: (ConsoleParts.badge("Rollout paused", .wait), object.rollout?.message)
            case .review?: (ConsoleParts.badge("Review needed", .wait), object.summary?.headline)
            case .stalled?, .approval?, nil: (ConsoleParts.badge("Stalled", .danger), object.message)
            }
        let impact = object.attention == .promotion ? nil : object.plan?.impact
        // The badge says that it is stalled.
        let headline = object.attention == .stalled ? object.summary?.headline : nil
        let time = object.unreviewed?.reviewBy.map { HTML(["due ", ConsoleParts.time($0, now: now)]) } ?? asked(object)
        return HTML(
            "li", [:], HTML("div", ["class": "impact"], impact.map(ConsoleParts.impact) ?? ""),
            what(headline ?? object.attentionText, at: object.path, about: [object.metadata.namespace, detail ?? ""]),
            ConsoleParts.lines(badge, time, style: "answers"))
    }

    private func asked(_ object: GuardedObject) -> HTML { object.since.map { ConsoleParts.time($0, now: now) } ?? "" }

    private func what(_ headline: String, at address: String, about: [String], objective: String? = nil) -> HTML {
        ConsoleParts.lines(
            ConsoleParts.link(headline, to: address),
            ConsoleParts.dotted([
                ConsoleParts.excerpt(about.filter { !$0.isEmpty }.joined(separator: " · ")),
                ConsoleParts.quoted(objective),
            ]),
            style: "what")
    }
}
