import Gate
import KubeCore
import Testing

/// The verdicts were recorded with the five separate histories of 0.3.0. Change them only to change a decision on purpose.
@Suite("Random sequences of steps get the verdicts of 0.3.0")
struct RecordedVerdictTests {
    struct Run: Sendable, CustomTestStringConvertible {
        let subject: StepSequence.Subject
        let seed: UInt64
        /// The sum of all times at which a verdict was due to change, in milliseconds since the start.
        let ends: Int64
        /// As in `Assessment.letter`, one for each step.
        let letters: String

        init(_ subject: StepSequence.Subject, seed: UInt64, ends: Int64, _ letters: String...) {
            self.subject = subject
            self.seed = seed
            self.ends = ends
            self.letters = letters.joined()
        }

        var testDescription: String { "\(subject), seed \(seed)" }
    }

    @Test("with approvals, writes that are not stored, and pauses", arguments: runs)
    func verdicts(run: Run) throws {
        var sequence = try StepSequence(run.subject, seed: run.seed)
        var ends: Int64 = 0
        for (index, recorded) in run.letters.enumerated() {
            let assessment: Assessment = sequence.next()
            try #require(assessment.letter == String(recorded), "seed \(run.seed), step \(index)")
            ends += ((assessment.sumChangesAt ?? Fixture.now).microseconds - Fixture.now.microseconds) / 1_000
        }
        #expect(ends == run.ends, "seed \(run.seed)")
    }

    static let runs: [Run] = [
        Run(
            .pools, seed: 0, ends: 530_966_600,
            "mmmmmmm$mmmHmmmmmxmmmxmxHHxxxxmHHHmxxnmxH$mHmmxmHHHmnHnmnn$mHmHHHHHnHxHHxmHxnxHHHHxxxmHxxHxmxHxxHxmH",
            "nmxHHnnmxxnxHmHxmHxxHnnnnxnxnHxHnHHHnxHHHHnHHnHnnHnnHHHHHHxxxxHxxxxxHHHnHnHxxHHxxxxHHHxxHnnnxxHxnnxx"),
        Run(
            .pools, seed: 2, ends: 283_508_800,
            "mmmxxm$mmmmmmmmmmmnnmnmmmmlmmmmmmmnnmmm$mmmmmmmmmmmmmmm$mmmmmnm$mmnmmmmmmmmxxxnxnHxxxnmHxxxxHHmmmHHH",
            "mHnmnmHHmm$mmxHHxxmxmxxxxxxm$xHxmHHHHxxHHxHxxHHxmHnmHmmHnHnnmnnHHnnmHm$nnmmnHHmmHnnHnHmHmmHxHHHnHHnH"),
        Run(
            .pools, seed: 3, ends: 0,
            "mmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmnnnmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmnmmmmmmmmmmmxxmmmmmmmmm",
            "mmmmmmnnmmmmmmmmmmmmmmxmmmmmmxmmmHxHHmmxxHmxmHHmxxmxmHxxHxxHHHHHHHxxxmHHmHHmxxHxxmmHxxHmmHmxxxxmHHHH"),
        Run(
            .pools, seed: 5, ends: 1_497_314_000,
            "mx$mmmm$mmmmmmmmmmHm$mmmmmmmxxm$m$mmmHmmmHmHHxxH$mHHxmmHm$mH$Hmxxm$xmxm$mmmmmHHmHmmmm$mmHmHmHHmmHmxm",
            "HmHmmmxx$mHmH$xHmHmmxxm$xmH$mHm$HmxHxHmHmmmmHHHmmxx$mmxHHmxmmmmm$x$HmmHmx$mm$mHmxmxmmmHHmmmx$mHmH$mm"),
        Run(
            .operations, seed: 0, ends: 168_580_000,
            "mmmmmmmmmmmHmmmmmHmHHmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmm",
            "mmmmmmmmmmmmmmmmmmmmmmmmHmHmmmmmmmmHmmmHmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmHmmmmmmmm"),
        Run(
            .operations, seed: 2, ends: 487_880_000,
            "mmmmHmmmmmmHmmmmmmmmmmmmmHmHmmHmHmHmmHmmmmmmmmmmmmmmHmmHmmmmmmmmHmmmmmHmmmmmmmmmmHHmHnmmmHmmHmmHmmmm",
            "HmmmmmmmmmmmmmmmmmmmmmnmmmmmmmmmmnHmmmmmmmmmmmmmmmmmmHmmmmmmHmmmHnmnmmHmmHmHHHHmmmmmmmmHmmmmmmmmmmmm"),
        Run(
            .operations, seed: 3, ends: 264_903_000,
            "mmmmmmHmmmmmmmmmmmmmmmmmHHmHHmmmmmmmmHmmmHHmmmmmmmHmmmHHHHHmmHHmmHmHHmHmHmHmmmmmmmmmmmmmHmHmmmmHmmmH",
            "mHHmHHHmmHmmmHmmmHHHHHHmmmmmHHHmHmHHHHHmHHmmmHHHHmHmmHHmHmmmmHmmHHHmHmmmHmmmHHmmmmmmmmHmmmHHmmmmmmmm"),
        Run(
            .operations, seed: 5, ends: 274_529_000,
            "mmmmmmmmmmmmmmmmmmmmmmmmmmmmHmmmmmmmmHmmmmmmHmHmmmmmHmmHHmmHmmmHmHHHHmHHmHmHHmHmHmmHHHHHmHmmmmmHHHHm",
            "mmmmHHHHmHHHHmmHmHmHmmHHmHmmmmmHHmmmmHmmmHHmHHmmmmHmmHmmHHmmmHmHHmmmHmmmmmHmmmmmmmmHmmmmmHmmmmHHHmmH"),
        Run(
            .workloads, seed: 0, ends: 2_429_787_000,
            "mmm$$mm$mmm$mmmmmmmmmmm$mmmmm$$mmm$mmm$mmH$$mHmm$mm$mmmmmmm$mmm$mm$mmmmmmmmmmm$mHmm$mmmHm$mHmmmmmm$$",
            "m$m$mmm$mm$$mm$mmm$m$$mmmmmm$mmHHHmm$mmmm$HH$m$mmmmmmHm$mmmmmmmHmHHHHnmm$mnHHmmHmnm$mmm$mm$mHm$mn$Hm"),
        Run(
            .workloads, seed: 2, ends: 1_388_991_000,
            "mmmmmmmmmHmmm$m$$mmmmmmHmmHmmmmHmmmmmmmHmmmmmmmm$mm$mmHmmmmmmmmmmmmmmm$mmHmmmmmmmHHmmm$mmmmmmHmmmmmm",
            "mH$mHmHm$HmHmmHHmmmmmmmHmmmmmmmmmmmm$mmm$HmmmHHHHHmnnmm$nmmHmnmmm$mnmHmmmHmmmmmmmHmm$m$mmmmHmmmmmmmm"),
        Run(
            .workloads, seed: 3, ends: 223_531_000,
            "mmmmmmmmmHmmmmmHmmmmmHmmmmmmHHHHmmmmmmmmHmmmmmmmHmmmmmHHmmmmmHmmmmmmHmmmmHmmmmmmmmHmmmmmHHmmmmmmHmmH",
            "mmHmmHmHmHmHmmmmHmmHmHHHHHHHHHHHHHHHHHmmHmmmmmmmmmmmmmmmmHmHHmmmmmmHmmHmHmmmmmHmHmHmmmHmmmHmmmmmmmmm"),
        Run(
            .workloads, seed: 5, ends: 1_318_037_000,
            "mm$mmm$$H$H$mmmmmmmmmmm$mmmH$$$m$HH$mmm$$H$$$$m$HH$m$H$mm$mH$$$$$m$$H$m$mm$HHmHmmHm$mm$$$$$mmH$HHmmH",
            "HH$HmHmHmH$$H$$H$$$HHmmHmHHH$$$mm$$mm$$H$$Hm$$$mHH$m$$H$HH$$mmH$mHm$$mHHm$Hm$m$mmm$$$H$mHm$HHHH$$mHH"),
    ]
}
