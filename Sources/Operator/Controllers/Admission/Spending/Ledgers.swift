import KubeCore

/// Counts usage, and reserves money in the ledgers before an admission.
struct Ledgers: Sendable {
    let context: ControllerContext
    let lock: AdmissionLock
    /// The machines of each pool; nil in a preview, which uses no provider.
    let machines: (any PoolMachineSource)?
    /// Nil in a preview.
    let history: PoolHistory?
    /// Nil in a preview.
    let modelCosts: ModelCosts?
    let requests: LedgerRequests
    /// Nil where nothing tells it about changes; each verdict then counts all pools.
    let running: RunningSpend?
}
