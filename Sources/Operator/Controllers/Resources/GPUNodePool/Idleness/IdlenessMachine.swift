import InterlockAPI
import KubeCore
import Providers

/// Decides whether a pool is idle, since when, and whether it must scale down.
///
/// The idle time starts with the first check that finds the pool idle, and ends with the first that does not. It
/// restarts after five minutes without a check.
///
/// The size of an autoscaled pool is only a limit, and reducing it would prevent later pods from getting nodes. Such a
/// pool keeps its size and retires its idle nodes instead.
struct IdlenessMachine: Sendable, Hashable {
    /// The values of one check.
    struct Check: Sendable, Hashable {
        var use: PoolUse
        /// Nil if the pool has no nodes, or if they are unknown.
        var youngest: PoolMachine?
        /// The admitted size.
        var replicas: Int
        var floor: Int
        /// When Interlock last admitted a change of the pool.
        var admittedAt: Timestamp?
        /// The last check of this process that did not find the pool idle.
        var lastNotIdle: Timestamp?
        var at: Timestamp
        /// What the size counts, for display.
        var unit: String = "nodes"
        /// The machines of an autoscaled pool; nil if the pool has a fixed size.
        var autoscaled: [PoolMachine]?
    }

    struct Finding: Sendable, Hashable {
        var observation: IdleObservation
        var state: State
        var mustScaleDown = false
        /// The machines that this check adds to `observation.retiring`.
        var newlyRetiring: [PoolMachine] = []
    }

    enum State: String, Sendable, Hashable {
        case busy, unknown, idle
        /// The pool has no node that it could remove.
        case atFloor
    }

    static let longestGap = Duration.seconds(300)
    /// Pods need this time to start on a new node.
    static let startupTime = Duration.seconds(600)

    var criteria: IdlenessCriteria

    func finding(after earlier: IdleObservation?, _ check: Check) -> Finding {
        guard let machines = check.autoscaled else { return measured(after: earlier, check) }
        let listed: Set<String> = Set(earlier?.retiring ?? [])
        let removable: [PoolMachine] = Self.removable(machines, downTo: check.floor, preferring: listed)
        var finding: Finding =
            removable.isEmpty
            ? found(
                .atFloor, check: check,
                message: "the pool runs no nodes above its minimum size of \(check.floor) \(check.unit)")
            : measured(after: earlier, check)
        // Each check must confirm the choice: once the pool is busy or its use is unknown, no further drain begins.
        let chosen: [PoolMachine] = finding.mustScaleDown ? removable : []
        let draining: [PoolMachine] = machines.filter { $0.isDraining && listed.contains($0.uid) }
        finding.observation.retiring = (chosen + draining).map(\.uid).sorted()
        finding.newlyRetiring = chosen.filter { !listed.contains($0.uid) }
        finding.mustScaleDown = false
        return finding
    }

    /// The nodes that can be removed without going below the minimum size. Nodes that were already chosen come first,
    /// because their pods have been notified, followed by the youngest.
    private static func removable(
        _ machines: [PoolMachine], downTo floor: Int, preferring listed: Set<String>
    ) -> [PoolMachine] {
        let staying: [PoolMachine] = machines.filter { $0.isConfirmed && !$0.isDraining }
            .sorted { ($0.created, $0.name) > ($1.created, $1.name) }
        let ordered: [PoolMachine] =
            staying.filter { listed.contains($0.uid) } + staying.filter { !listed.contains($0.uid) }
        var spare: Int = staying.reduce(0) { $0 + $1.size } - floor
        var chosen: [PoolMachine] = []
        for machine in ordered where machine.size <= spare {
            chosen.append(machine)
            spare -= machine.size
        }
        return chosen
    }

    private func measured(after earlier: IdleObservation?, _ check: Check) -> Finding {
        guard check.replicas > check.floor else {
            return found(
                .atFloor, check: check, message: "the pool is at its minimum size of \(check.floor) \(check.unit)")
        }
        let use: Double
        switch check.use {
        case .unknown(let message):
            return found(
                .unknown, check: check, message: "not idle, because the GPU utilization is unknown: \(message)")
        case .used(let amount, let node):
            guard amount < below else {
                let subject = node.map { "node \($0)" } ?? "the pool"
                return found(
                    .busy, check: check, message: "busy: the GPU utilization of \(subject) is \(Self.percent(amount))%"
                )
            }
            use = amount
        }
        if let youngest = check.youngest, check.at - youngest.created < Self.startupTime {
            let minutes = Self.startupTime.components.seconds / 60
            return found(.busy, check: check, message: "not idle: node \(youngest.name) is younger than \(minutes) min")
        }
        return idle(use, since: start(after: earlier, check), check)
    }

    /// The start of the idle time without a gap.
    private func start(after earlier: IdleObservation?, _ check: Check) -> Timestamp {
        guard let earlier, let since = earlier.since, let last = earlier.observedAt, since <= last, last <= check.at,
            check.at - last <= Self.longestGap
        else { return check.at }
        // The status may not contain a busy check yet, if the write failed.
        let resets = [check.admittedAt, check.lastNotIdle].compactMap(\.self).filter { $0 > since }
        guard let latest = resets.max() else { return since }
        return min(latest, check.at)
    }

    private func idle(_ use: Double, since: Timestamp, _ check: Check) -> Finding {
        let end = since + criteria.retireAfter.duration
        let action: String = check.autoscaled == nil ? "scales down to" : "keeps its size, and removes the nodes above"
        var finding = found(
            .idle, check: check,
            message:
                "idle since \(since) (utilization below \(Self.percent(below))%); \(action) its minimum size of \(check.floor) \(check.unit) at \(end)"
        )
        finding.observation.since = since
        finding.mustScaleDown = check.at - since >= criteria.retireAfter.duration
        return finding
    }

    private func found(_ state: State, check: Check, message: String) -> Finding {
        var observation = IdleObservation()
        observation.observedAt = check.at
        if case .used(let share, _) = check.use { observation.percent = Int(exactly: (share * 100).rounded()) }
        observation.message = message
        return Finding(observation: observation, state: state)
    }

    private var below: Double { Double(criteria.below.millionths) / Double(FixedDecimal.scale) }

    private static func percent(_ share: Double) -> String {
        let tenths = (share * 1_000).rounded()
        guard tenths.isFinite, let count = Int(exactly: tenths) else { return "?" }
        return count % 10 == 0 ? "\(count / 10)" : "\(count / 10).\(count % 10)"
    }
}
