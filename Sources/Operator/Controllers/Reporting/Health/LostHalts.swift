import KubeCore

/// The halts that a restore of the cluster has ended, until people halt again or have had time to decide against it.
struct LostHalts: Sendable, Hashable {
    static let reportingTime: Duration = .seconds(3_600)

    /// The names of the policies, with the time of the restore.
    private var lost: [String: Timestamp] = [:]

    mutating func add(_ policies: some Sequence<String>, at time: Timestamp) {
        for policy in policies { lost[policy] = time }
    }

    /// - Parameter halted: the policies that halt now.
    mutating func remaining(halted: Set<String>, at now: Timestamp) -> [String] {
        lost = lost.filter { !halted.contains($0.key) && now - $0.value < Self.reportingTime }
        return lost.keys.sorted()
    }
}
