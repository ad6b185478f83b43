/// Follows the chain of one file, and says at which line it breaks.
struct ChainCheck {
    /// More findings of one file would say nothing new.
    private static let maximumFindings = 20

    let file: String
    private(set) var lines = 0
    private(set) var hash: LineHash?
    private(set) var findings: [JournalFinding] = []
    /// A line that names another hash than that of the line before it.
    private var suspect: Int?

    init(file: String) { self.file = file }

    var hasSuspect: Bool { suspect != nil }

    mutating func follow(_ line: JournalLine) {
        let expected = lines + 1
        if line.number < expected {
            report(
                line.number,
                "comes after line \(lines) instead of line \(line.number - 1): it was moved or inserted")
            return
        }
        if line.number > expected {
            settle(isNextLinked: true)
            let missing =
                line.number - expected == 1 ? "line \(expected) is" : "lines \(expected) to \(line.number - 1) are"
            report(line.number, "\(missing) missing before it")
        } else if lines == 0, line.previous != nil {
            report(1, "refers to a previous line, so it comes from the middle of another file")
        } else if suspect != nil {
            settle(isNextLinked: line.previous == hash)
        } else if line.previous != hash {
            suspect = line.number
        }
        lines = line.number
        hash = line.hash
    }

    /// The suspect does not name the line before it. If the next line names the suspect, the line before it was
    /// changed, and otherwise the suspect itself.
    private mutating func settle(isNextLinked: Bool) {
        guard let number = suspect else { return }
        suspect = nil
        report(isNextLinked ? number - 1 : number, "is not the line that was written here: it was changed or replaced")
    }

    mutating func finish() {
        guard let number = suspect else { return }
        suspect = nil
        report(number, "does not follow line \(number - 1): one of the two was changed or replaced")
    }

    mutating func report(_ line: Int?, _ message: String) {
        if findings.count < Self.maximumFindings {
            findings.append(JournalFinding(.problem, file, line: line, message))
        } else if findings.count == Self.maximumFindings {
            findings.append(JournalFinding(.problem, file, "has more problems that are not listed"))
        }
    }
}
