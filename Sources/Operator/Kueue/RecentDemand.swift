import KubeCore

/// The sizes that the workloads of a pool have recently needed. A deleted workload leaves no trace in the API server,
/// so they are kept in memory. Losing that memory only delays the return of nodes.
struct RecentDemand: Sendable {
    /// Kueue gives free quota to the next workload within seconds.
    static let window: Duration = .seconds(30)

    /// Before the first observation, any size may have been needed.
    private var last: Int = .max
    private var wasEvicting: Bool = false
    /// Earlier sizes, and until when they count.
    private var earlier: [Int: Timestamp] = [:]

    /// Records the size that is needed now, and returns the largest one within the window.
    ///
    /// - Parameter isEvicting: a preempting workload gets quota only when its last victim has stopped, so the window
    ///   begins then.
    mutating func peak(after size: Int, isEvicting: Bool, at now: Timestamp) -> Int {
        let end = now + Self.window
        if !wasEvicting { earlier = earlier.filter { now < $0.value } }
        if wasEvicting || isEvicting { earlier = earlier.mapValues { _ in end } }
        if size < last { earlier[last] = end }
        last = size
        wasEvicting = isEvicting
        return earlier.keys.reduce(size, max)
    }
}
