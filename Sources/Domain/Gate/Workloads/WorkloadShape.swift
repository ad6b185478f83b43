import InterlockAPI
import JSON
import KubeCore

/// The pods that an object runs, as the definition of its kind describes them.
package struct WorkloadShape: Sendable, Hashable {
    /// Which number of pods a size is about.
    enum Bound: Sendable {
        case least, current, most
    }

    /// For one replica.
    package internal(set) var podSets: [PodSet] = []
    /// Nil for a kind without replicas.
    var replicas: ReplicaRange?
    /// After this time, no pod runs.
    var deadline: DurationString?
    /// Why nothing is known about the pods, and what to do.
    private(set) var unknown: String?

    /// Without pods.
    init() {}

    init(unknown: String) { self.unknown = unknown }

    /// False if it certainly costs nothing.
    package var mayCost: Bool { unknown != nil || podSets.contains(where: \.mayCost) }

    /// Whether a claim or another object that it depends on may be missing.
    package var lacksDependencies: Bool {
        unknown != nil || podSets.contains { set in set.devices.claims.contains { set.claims[$0.title] == nil } }
    }

    func count(of set: PodSet, _ bound: Bound) -> Int {
        let (pods, copies): (Int, Int?) =
            switch bound {
            case .least: (set.minCount, replicas?.least)
            case .current: (set.currentCount, replicas?.current)
            case .most: (set.count, replicas?.most)
            }
        return min(min(pods, 1 << 20) * min(copies ?? 1, 1 << 20), 1 << 20)
    }

    /// The same under an autoscaler. Without `most`, there is none.
    package func scaled(least: Int?, most: Int?) -> WorkloadShape {
        guard let most else { return self }
        var shape = self
        if let current = replicas?.current {
            shape.replicas = ReplicaRange(
                least: min(least ?? current, most), current: current, most: max(current, most))
        } else {
            for index in podSets.indices {
                shape.podSets[index].unlimited = "an autoscaler sets its size, and its definition has no replicas"
            }
        }
        return shape
    }

    /// Whether its deadline is later than that of another shape.
    func outlasts(_ old: WorkloadShape?) -> Bool {
        old?.deadline.map { limit in deadline.map { $0 > limit } ?? true } ?? false
    }

    /// False if each of its pods that may cost was there before, with at least the same needs and time.
    func mayGrow(from old: WorkloadShape) -> Bool {
        var earlier = old.podSets
        for set in podSets where set.mayCost && (count(of: set, .most) > 0 || set.unlimited != nil) {
            let match = earlier.firstIndex { other in
                let fits =
                    other.unlimited != nil
                    || (set.unlimited == nil && count(of: set, .most) <= old.count(of: other, .most))
                return fits && count(of: set, .least) <= old.count(of: other, .least) && set.devices == other.devices
                    && set.placement == other.placement && !set.requests.exceeds(other.requests)
            }
            guard let match, !outlasts(old) else { return true }
            earlier.remove(at: match)
        }
        return false
    }
}

/// How many copies of its pod sets a workload has.
struct ReplicaRange: Sendable, Hashable {
    let least: Int
    let current: Int
    let most: Int
}

extension ReplicaRange {
    init(exactly count: Int) { self.init(least: count, current: count, most: count) }
}
