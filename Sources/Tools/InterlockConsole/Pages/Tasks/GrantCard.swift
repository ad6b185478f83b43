import Gate
import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Text

/// What is left of a grant, what was done under it, and the button that revokes it.
struct GrantCard {
    let grant: GrantStatus
    let object: GuardedObject
    let now: Timestamp

    var html: HTML {
        let writes: [HTML] = grant.writes.reversed().map { write in
            HTML("li", [:], "\(write.summary), ", write.at.map { ConsoleParts.time($0, now: now) } ?? "")
        }
        let title: String = "\(NumberText.count(grant.writeCount, "write")) under this grant"
        return ConsoleParts.card(
            "Grant", id: "grant",
            [
                HTML("p", [:], HTML(grant.summary(at: now))), money, time,
                writes.isEmpty ? "" : ConsoleParts.more(title, [HTML("ul", ["class": "links small"], writes)]),
                revocation,
            ])
    }

    private var money: HTML {
        guard let budget = grant.terms.budget, grant.terms.gpus > 0 else { return "" }
        let spent: String = "\(grant.spent.text) of \(budget.text) \(grant.currency ?? "") spent"
        var parts: [Bar.Part] = [Bar.Part(amount: grant.spent.share, name: spent)]
        if grant.assumed > .zero {
            parts.append(
                Bar.Part(amount: grant.assumed.share, tone: .wait, isFaint: true, name: "\(grant.assumed.text) assumed")
            )
        }
        let bar = Bar(label: spent, parts: parts, total: budget.share)
        return HTML([bar.html, bar.legend])
    }

    private var time: HTML {
        let used: Duration = min(grant.stoppedAt ?? now, grant.until) - grant.from
        let text: String = "Time from \(grant.from) until \(grant.until)"
        let bar = Bar(
            label: text, parts: [Bar.Part(amount: used / .seconds(1), tone: .plain, name: text)],
            total: (grant.until - grant.from) / .seconds(1))
        return HTML([bar.html, bar.legend])
    }

    private var revocation: HTML {
        guard grant.stoppedAt == nil else { return "" }
        let form: HTML = ConsoleForm.form(
            "/revoke", next: object.path,
            values: ["namespace": object.metadata.namespace, "name": object.metadata.name],
            [
                ConsoleParts.quiet(
                    "Interlock stops the workloads of the grant now. It deletes their pods. Volumes stay, unless they are ephemeral."
                ),
                HTML("label", [:], "Reason", HTML("input", ["name": "reason", "required": "", "maxlength": "900"])),
                HTML("button", ["class": "stop"], "Revoke"),
            ])
        return ConsoleParts.more("Revoke the grant", [form])
    }
}
