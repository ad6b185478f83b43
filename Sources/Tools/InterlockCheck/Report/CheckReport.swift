import InterlockReports
import Text

/// The result of a check.
package struct CheckReport: Sendable {
    enum Answer: String, Sendable {
        case allowed = "Allowed"
        case approvalNeeded = "ApprovalNeeded"
        case denied = "Denied"
        /// The input is invalid.
        case invalid = "Invalid"
    }

    /// What says how the objects of the files were before.
    enum Comparison: Sendable {
        case nothing, base, cluster
    }

    /// In the order of the checks.
    package var changes: [CheckedChange] = []
    /// Findings about the input as a whole.
    var remarks: [CheckFinding] = []
    var policyCount = 0
    var comparison: Comparison = .nothing
    /// The objects that were not checked, because the base has them in the same form.
    var unchanged: Int = 0

    package init() {}

    /// All findings, sorted by file and position.
    package var findings: [CheckFinding] {
        let all = remarks.filter { $0.place.line != nil } + changes.flatMap(\.findings)
        var rank: [String: Int] = [:]
        for finding in all where rank[finding.place.source] == nil { rank[finding.place.source] = rank.count }
        let placed = all.enumerated().sorted { left, right in
            func key(_ entry: (offset: Int, element: CheckFinding)) -> (Int, Int, Int, Int) {
                let place = entry.element.place
                return (rank[place.source] ?? 0, place.line ?? 0, place.column ?? 0, entry.offset)
            }
            return key(left) < key(right)
        }
        return placed.map(\.element) + remarks.filter { $0.place.line == nil }
    }

    var answer: Answer {
        let levels = Set(findings.map(\.level))
        if levels.contains(.invalid) { return .invalid }
        if levels.contains(.denied) { return .denied }
        return levels.contains(.approval) ? .approvalNeeded : .allowed
    }

    package var exitCode: CommandStatus? {
        switch answer {
        case .allowed: nil
        case .approvalNeeded: .approvalNeeded
        case .denied: .denied
        case .invalid: .error
        }
    }

    func count(_ answer: CheckedChange.Answer) -> Int { changes.count { $0.answer == answer } }

    /// As in `4 changes checked against 2 policies: 1 denied, 1 needs approval, 2 allowed`.
    var summary: String {
        let policies = NumberText.count(policyCount, "policy", plural: "policies")
        let errors = findings.count { $0.level == .invalid }
        var parts: [String] = []
        if errors > 0 { parts.append(NumberText.count(errors, "error")) }
        if count(.denied) > 0 { parts.append("\(count(.denied)) denied") }
        let waiting = count(.approvalNeeded)
        if waiting > 0 { parts.append(NumberText.count(waiting, "needs approval", plural: "need approval")) }
        if count(.allowed) > 0 { parts.append("\(count(.allowed)) allowed") }
        let plans = changes.count { $0.kind == CheckedChange.terraformPlan }
        let noun = plans == changes.count && plans > 0 ? "plan" : "change"
        let head = "\(NumberText.count(changes.count, noun)) checked against \(policies)"
        let same =
            unchanged == 0
            ? "" : "; \(NumberText.count(unchanged, "object is", plural: "objects are")) unchanged from the base"
        return "\(head): \(parts.isEmpty ? "no findings" : parts.joined(separator: ", "))\(same)"
    }

    /// Says what the sum of all costs is compared with.
    var costTitle: String {
        if !changes.isEmpty, changes.allSatisfy({ $0.kind == CheckedChange.terraformPlan }) {
            return "Cost relative to the Terraform state"
        }
        return switch comparison {
        case .base: "Cost relative to the base"
        case .cluster: "Cost relative to the cluster"
        case .nothing: "Cost if every object in the files is new"
        }
    }
}
