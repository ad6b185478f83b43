import InterlockAPI
import KubeCore

/// The surroundings of a request: policies, prices, committed pools, spending, and the time.
public final class GateContext: Sendable {
    public let policies: PolicySet
    public let prices: PriceTable
    public let commitments: Commitments
    /// The spend ledgers.
    public let spend: SpendBook
    /// The files that policies name as `allowedSigners`.
    public let signers: SignerFiles
    public let now: Timestamp

    /// Takes time in proportion to the committed pools, unless they are prepared for these policies and prices.
    public init(
        policies: PolicySet, prices: PriceTable, commitments: Commitments, spend: SpendBook = .empty,
        signers: SignerFiles = .none, now: Timestamp
    ) {
        let prices = prices.moved(to: now)
        self.policies = policies
        self.prices = prices
        self.spend = spend
        self.commitments = commitments.prepared(for: policies, at: prices)
        self.signers = signers
        self.now = now
    }
}

extension GateContext {
    /// The same surroundings under other policies.
    package func with(_ policies: PolicySet) -> GateContext {
        GateContext(
            policies: policies, prices: prices, commitments: commitments, spend: spend, signers: signers, now: now)
    }
}
