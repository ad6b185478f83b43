import InterlockAPI
import KubeCore
import Synchronization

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
    /// The pods and workloads of all namespaces. A verdict and its alternatives share them.
    let knownTrees: Mutex<[OwnerTree]?> = Mutex(nil)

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
    /// Whether every request certainly has the same verdict in both.
    func isSame(as other: GateContext) -> Bool {
        now == other.now && policies.policies.elementsEqual(other.policies.policies, by: ===)
            && prices.isSame(as: other.prices) && signers.revision === other.signers.revision
            && commitments.isSame(as: other.commitments) && spend.isSame(as: other.spend)
    }

    func with(_ commitments: Commitments) -> GateContext {
        GateContext(
            policies: policies, prices: prices, commitments: commitments, spend: spend, signers: signers, now: now)
    }

    /// The same surroundings under other policies.
    package func with(_ policies: PolicySet) -> GateContext {
        GateContext(
            policies: policies, prices: prices, commitments: commitments, spend: spend, signers: signers, now: now)
    }
}
