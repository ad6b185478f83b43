import KubeCore
import Summaries

/// Turns periodic observations into the list of what is stuck. It has no side effects.
///
/// It reports only what two consecutive observations show, so that the controller has one period to catch up after a
/// start, a failover or a clock that was set forward.
struct HealthMachine: Sendable {
    struct Observation: Sendable {
        var now: Timestamp
        /// Measured by a monotonic clock.
        var uptime: Duration
        var isLeading = false
        var areCachesUsable = true
        /// The reconciles that have succeeded; nil where they are not counted, or none is expected.
        var reconciles: Int?
        var hasLostCertificate = false
        /// Those that the probes, the journal and a restore show.
        var reported: [ControllerReport.Fault] = []
        /// Since the last observation.
        var answers: AnswerCounts = AnswerCounts()
        var objects: [StuckItem] = []
    }

    private struct Identity: Hashable {
        let reason: StuckReason
        let subject: String

        init(_ item: StuckItem) { (reason, subject) = (item.reason, item.subject) }
    }

    /// The leader counts spend every minute, even in an empty cluster, so a longer silence means that it is stuck.
    static let longestSilence = Duration.seconds(150)
    static let clockTolerance = Duration.seconds(30)
    /// The share of answers without a verdict is computed over this many observations.
    static let answerPeriods: Int = 6

    private(set) var report = ControllerReport()
    private(set) var stuck: [StuckItem] = []
    private var suspectedFaults: [ControllerReport.Fault: Timestamp] = [:]
    private var suspectedObjects: Set<Identity> = []
    private var progress: (reconciles: Int, at: Duration)?
    private var latestTime: Timestamp?
    private var answers: [AnswerCounts] = []

    mutating func observe(_ observation: Observation) {
        let found = faults(in: observation)
        report.faults = suspectedFaults.filter { found.contains($0.key) }
        suspectedFaults = found.reduce(into: [:]) { $0[$1] = suspectedFaults[$1] ?? observation.now }
        stuck = (report.stuck + observation.objects.filter { suspectedObjects.contains(Identity($0)) }).sorted()
        suspectedObjects = Set(observation.objects.map(Identity.init))
    }

    private mutating func faults(in observation: Observation) -> [ControllerReport.Fault] {
        if observation.reconciles != progress?.reconciles {
            progress = observation.reconciles.map { ($0, observation.uptime) }
        }
        let latest = max(latestTime ?? observation.now, observation.now)
        latestTime = latest
        answers = answers.suffix(Self.answerPeriods - 1) + [observation.answers]
        var faults: [ControllerReport.Fault] = observation.reported
        if observation.isLeading, !observation.areCachesUsable {
            faults.append(.cachesUnusable)
        } else if let progress, observation.uptime - progress.at >= Self.longestSilence {
            faults.append(.noProgress)
        }
        if latest - observation.now > Self.clockTolerance { faults.append(.clockSetBack) }
        if observation.hasLostCertificate { faults.append(.certificateLost) }
        if answers.lacksVerdicts { faults.append(.writesWithoutVerdict) }
        return faults
    }
}
