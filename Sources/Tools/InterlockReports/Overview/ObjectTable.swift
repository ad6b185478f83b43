import InterlockAPI
import InterlockClient
import KubeCore
import Summaries

/// The output of `list`.
package enum ObjectTable {
    package static func lines(_ objects: [GuardedObject], showsNamespaces: Bool, now: Timestamp, on terminal: Terminal)
        -> [String]
    {
        let texts = objects.map(text)
        func rows(withText: Bool) -> [String] {
            let titles = ["OBJECT", "STATE", "AGE"]
            var table = Table((showsNamespaces ? ["NAMESPACE"] : []) + titles + (withText ? ["WHAT"] : []))
            for (object, text) in zip(objects, texts) {
                let created = Timestamp(parsing: object.metadata.creationTimestamp ?? "")
                let cells = [object.shortName, object.state, created.map { Age.text(max(.zero, now - $0)) } ?? ""]
                table.add((showsNamespaces ? [object.metadata.namespace] : []) + cells + (withText ? [text] : []))
            }
            return table.lines()
        }
        let whole = rows(withText: true)
        guard let width = terminal.width, whole.contains(where: { $0.count > width }) else { return whole }
        return zip(rows(withText: false), [""] + texts).flatMap { row, text in
            [row] + (text.isEmpty ? [] : terminal.paragraph(text, indent: 2, style: .dim))
        }
    }

    package static func lines(_ policies: [HaltState]) -> [String] {
        var table = Table("POLICY", "MODE", "HALTED", "MATCHES")
        for policy in policies {
            table.add(policy.policy, policy.enforcement.rawValue, policy.isHalted ? "yes" : "no", policy.scope)
        }
        return table.lines()
    }

    /// What a task does, or what a pool or an agent has now.
    static func text(of object: GuardedObject) -> String {
        if object.kind == AgentTask.kind { return object.summary?.briefText ?? object.objective ?? "" }
        if let serving = object.rollout?.serving, !serving.isEmpty { return "serves \(serving)" }
        guard let capacity = object.capacity, let size = capacity.size else { return "" }
        return size + ", " + (capacity.hourlyCost.map { "\($0.text) \(capacity.currency ?? "") an hour" } ?? "no price")
    }
}
