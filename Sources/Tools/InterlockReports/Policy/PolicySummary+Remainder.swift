import Gate
import InterlockAPI

extension PolicySummary {
    /// The sections without match conditions, allowances, limits and approval rules, for which the console has tables.
    package var remainder: [Section] {
        let conditions: [String] = spec.matchConditions.map { "\($0.name): \($0.expression)" }
        let limits: [String] = PolicyBound.all.flatMap { bound in
            bound.denials(by: spec).map { "\($0) (\(bound.name))" }
        }
        let shown: Set<String> = Set([conditions, limits, approvals, baseline, waivers, allowed, openings].joined())
        return sections.compactMap { section in
            let items: [String] = section.items.filter { !shown.contains($0) }
            return items.isEmpty
                ? nil : Section(title: section.title, unenforcedTitle: section.unenforcedTitle, items: items)
        }
    }
}
