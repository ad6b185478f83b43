import InterlockAPI
import KubeCore
import Text

/// A calendar month.
package struct CostMonth: Hashable, CustomStringConvertible {
    let year: Int64
    /// 1 to 12.
    let month: Int64

    /// The month in the middle of the ledger's period, which is the same in every time zone.
    package init?(of spec: SpendLedgerSpec) {
        guard let start = spec.start, let end = spec.end, start < end else { return nil }
        let length = end.microseconds.subtractingReportingOverflow(start.microseconds)
        guard !length.overflow else { return nil }
        self.init(at: Timestamp(microseconds: start.microseconds + length.partialValue / 2))
    }

    /// The month of a time in UTC.
    package init(at time: Timestamp) {
        let date = CivilDate(daysSinceEpoch: time.microseconds.floorDivided(by: 86_400_000_000))
        (year, month) = (date.year, date.month)
    }

    package init?(parsing text: String) {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.count == 2, parts[0].utf8.count == 4, parts[1].utf8.count == 2,
            parts.allSatisfy({ $0.utf8.allSatisfy { (0x30...0x39).contains($0) } }), let year = Int64(parts[0]),
            let month = Int64(parts[1]), year > 0, (1...12).contains(month)
        else { return nil }
        (self.year, self.month) = (year, month)
    }

    package var description: String {
        NumberText.padded(year, width: 4) + "-" + NumberText.padded(month, width: 2)
    }
}
