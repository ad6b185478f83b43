/// The times of a leader election.
///
/// The leader may write until `renewDeadline` after the start of its last successful renewal. Another process may lead
/// `leaseDuration` after it saw that renewal. In the gap between the two, no process writes.
public struct ElectionTimes: Sendable, Hashable {
    /// In whole seconds, because a Lease stores seconds.
    public var leaseDuration: Duration
    public var renewDeadline: Duration
    /// Between two renewals. Between two reads of another holder's lease, up to 1.2 times as much is added as jitter.
    public var retryPeriod: Duration

    /// client-go's defaults.
    public init(
        leaseDuration: Duration = .seconds(15), renewDeadline: Duration = .seconds(10),
        retryPeriod: Duration = .seconds(2)
    ) {
        self.leaseDuration = leaseDuration
        self.renewDeadline = renewDeadline
        self.retryPeriod = retryPeriod
    }

    /// Why an election cannot use these times; nil if it can.
    public var problem: String? {
        if leaseDuration < .seconds(1) || leaseDuration != .seconds(leaseDuration.components.seconds) {
            return "the lease duration must be a whole number of seconds, and at least one"
        }
        if renewDeadline >= leaseDuration { return "the renew deadline must be shorter than the lease duration" }
        if retryPeriod <= .zero { return "the retry period must be greater than zero" }
        if retryPeriod * 1.2 >= renewDeadline {
            return "the renew deadline must be longer than 1.2 times the retry period"
        }
        return nil
    }

    /// The time limit of one request: a second one must fit before the renew deadline.
    var requestLimit: Duration { max(renewDeadline / 2, retryPeriod) }

    /// The wait before the next read of another holder's lease; `unit` in 0..<1.
    func retry(unit: Double) -> Duration { retryPeriod * (1 + 1.2 * unit) }

    /// How long a process with `others` leases leaves a free lease to processes with fewer; `unit` in 0..<1.
    ///
    /// The jitter is smaller than the difference that one lease makes, so that the order stays.
    func reluctance(others: Int, unit: Double) -> Duration {
        others > 0 ? retryPeriod * (Double(others) + 0.5 * unit) : .zero
    }
}
