import InterlockClient

extension DoctorFinding {
    /// The output of `doctor`.
    package static func lines(of findings: [DoctorFinding], on terminal: Terminal) -> [String] {
        let width = findings.map(\.check.count).max() ?? 0
        let lines = findings.flatMap { finding -> [String] in
            let (mark, style): (String, Terminal.Style) =
                switch finding.state {
                case .ok: ("✔", .green)
                case .warning: ("!", .yellow)
                case .problem: ("✘", .red)
                case .unknown: ("?", .yellow)
                }
            let check = finding.check + String(repeating: " ", count: width - finding.check.count)
            let remedy = finding.remedy.map { String(repeating: " ", count: width + 4) + "→ " + printable($0) }
            return ["\(terminal.styled(mark, style)) \(check)  \(printable(finding.message))"]
                + (remedy.map { [$0] } ?? [])
        }
        let counts = [State.problem, .warning, .unknown].compactMap { state -> String? in
            let count = findings.count { $0.state == state }
            return count == 0 ? nil : "\(count) \(state.rawValue)\(count == 1 || state == .unknown ? "" : "s")"
        }
        return lines + ["", counts.isEmpty ? "No problems found." : counts.joined(separator: ", ") + "."]
    }
}
