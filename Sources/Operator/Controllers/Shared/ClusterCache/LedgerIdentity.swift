import Gate
import InterlockAPI
import JSON
import KubeCore
import Text

/// Identifies the ledger of a budget, or of the whole cluster, for one month.
struct LedgerIdentity: Sendable, Hashable {
    /// The Kubernetes limit for object names.
    private static let maximumNameLength = 253

    let spec: SpendLedgerSpec
    /// `<policy>-2026-11`, and the same name with a hash. The second is used if another ledger already has the first:
    /// that of a policy with such a name, or of this policy with an earlier currency or time zone. A ledger's spec is
    /// immutable.
    let names: [String]

    /// - Parameters:
    ///   - policy: nil for the whole cluster.
    ///   - month: in `zone`.
    init(policy: String?, currency: String, timeZone: String?, month: BudgetWindow, zone: any TimeZoneRules) {
        var spec = SpendLedgerSpec()
        spec.policy = policy
        spec.currency = currency
        spec.timeZone = timeZone
        spec.start = month.start
        spec.end = month.end
        self.spec = spec
        let suffix = Self.suffix(of: month.start, zone)
        let hash = ContentDigest.sha256(spec.json).dropFirst("sha256:".utf8.count).prefix(8)
        names = [suffix, "\(suffix)-\(hash)"].map { Self.name(policy ?? SpendLedger.clusterName, $0) }
    }

    private static func suffix(of start: Timestamp, _ zone: any TimeZoneRules) -> String {
        let seconds = start.microseconds / 1_000_000
        let local = seconds + zone.offset(at: seconds)
        let date = CivilDate(daysSinceEpoch: local / 86_400)
        return "\(date.year)-\(NumberText.padded(date.month, width: 2))"
    }

    private static func name(_ base: String, _ suffix: String) -> String {
        let whole = "\(base)-\(suffix)"
        guard whole.utf8.count > maximumNameLength else { return whole }
        let digest = ContentDigest.sha256(.string(base)).dropFirst("sha256:".utf8.count).prefix(16)
        let end = "-\(digest)-\(suffix)"
        var beginning = base.prefix(maximumNameLength - end.utf8.count)
        // Each part of a name must end with a letter or a digit.
        while let last = beginning.last, last == "." || last == "-" { beginning.removeLast() }
        return beginning + end
    }
}
