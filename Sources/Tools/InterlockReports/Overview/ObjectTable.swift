import InterlockAPI
import InterlockClient
import KubeCore

/// The output of `list`.
package enum ObjectTable {
    package static func lines(_ objects: [ObjectBrief], showsNamespaces: Bool, now: Timestamp, on terminal: Terminal)
        -> [String]
    {
        let texts = objects.map(\.text)
        func rows(withText: Bool) -> [String] {
            let titles = ["OBJECT", "STATE", "AGE"]
            var table = Table((showsNamespaces ? ["NAMESPACE"] : []) + titles + (withText ? ["WHAT"] : []))
            for (object, text) in zip(objects, texts) {
                let cells = [
                    object.shortName, object.state, object.created.map { Age.text(max(.zero, now - $0)) } ?? "",
                ]
                table.add((showsNamespaces ? [object.key.namespace] : []) + cells + (withText ? [text] : []))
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
}
