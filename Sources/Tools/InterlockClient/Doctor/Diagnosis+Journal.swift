import KubeCore
import Summaries
import Text

extension Diagnosis {
    /// Older gaps and restores are only counted. `journal verify` lists all.
    private static let recent: Duration = .seconds(7 * 86_400)

    /// - Parameters:
    ///   - report: nil if no leader has written a current one.
    ///   - deployment: says only whether a journal is expected.
    static func journal(_ report: ControllerReport?, of deployment: ControllerDeployment?, now: Timestamp)
        -> [DoctorFinding]
    {
        guard let report, let journal = report.journal else {
            guard let arguments = deployment?.arguments else { return [] }
            guard arguments.contains(where: { $0 == "--journal" || $0.hasPrefix("--journal=") }) else {
                return [.ok("off: history is available only as long as the objects exist")]
            }
            return [
                .warning("it is configured, but no leader reports that it writes it", remedy: "check the leader's log")
            ]
        }
        let history: JournalReport.History = journal.history
        var findings: [DoctorFinding] = report.stuck { $0.part == .journal }.map(DoctorFinding.init)
        if findings.isEmpty {
            let copy: String =
                journal.hasBucket.map { $0 ? ", with a copy in a bucket" : ", without a copy in a bucket" } ?? ""
            let counts: String =
                history.leaderSince.map {
                    "; \(NumberText.count(Int(history.leaders), "leader")) so far, this one since \($0); "
                        + NumberText.count(Int(history.gaps), "gap")
                } ?? ""
            findings.append(.ok("the leader writes it\(copy)\(counts)"))
        }
        let list: String = "\(Invocation.command("journal verify")) lists"
        if let gap = history.lastGap, now - gap < recent {
            findings.append(
                .warning(
                    "audit events may be missing in a gap that ended at \(gap)",
                    remedy: "\(list) the gaps and their causes"))
        }
        if let restore = history.lastRestore, now - restore < recent {
            findings.append(
                .warning(
                    "the cluster was restored to an earlier state before \(restore), so the journal has changes that were undone",
                    remedy: "\(list) the restores and the halts that they ended"))
        }
        return findings
    }
}
