import Testing

@testable import InterlockCheck
@testable import InterlockReports
@testable import ToolFixtures

@Suite("Policies with wrong entries")
struct PolicyEntriesTests {
    private static func findings(_ spec: String) -> [String] {
        var set = ManifestSet(defaultNamespace: "default")
        let policy = """
            apiVersion: interlock.dev/v1alpha1
            kind: GuardPolicy
            metadata: {name: guard}
            spec:
              \(spec)

            """
        set.add([CheckFixture.text(policy)], for: .policies)
        return set.findings.filter { $0.level == .invalid }.map(\.message)
    }

    @Test(
        "the schema rejects entries that can match nothing, and says what to write",
        arguments: [
            (
                "bounds: {gpuClasses: {deny: [amd-*, AMD-MI300X]}}",
                "spec.bounds.gpuClasses.deny[1]: Invalid value: \"AMD-MI300X\": a GPU class contains only lower-case letters"
            ),
            (
                "bounds: {regions: {allow: [eu-west-1, \"eu-west-2,eu-west-3\"]}}",
                "spec.bounds.regions.allow[1]: Invalid value: \"eu-west-2,eu-west-3\": a region contains no spaces, quotes or commas"
            ),
            (
                "bounds: {tools: {deny: [\u{201C}shell\u{201D}]}}",
                "spec.bounds.tools.deny[0]: Invalid value: \"\u{201C}shell\u{201D}\": a name does not begin or end"
            ),
            (
                "match: {namespaces: [Shop]}",
                "spec.match.namespaces[0]: Invalid value: \"Shop\": a namespace contains only"
            ),
            (
                "match: {groups: [\"a, b\"]}",
                "spec.match.groups[0]: Invalid value: \"a, b\": write each name as its own entry"
            ),
            (
                "match: {namespaceSelector: {matchLabels: {env: \u{2018}prod\u{2019}}}}",
                "spec.match.namespaceSelector: Invalid value: a label's key and value contain only"
            ),
            (
                "freeze: [{name: night, schedule: \"@reboot\", duration: 5m}]",
                "spec.freeze[0].schedule: Invalid value: \"@reboot\": write five fields, or one of @hourly"
            ),
            (
                "freeze: [{name: night, schedule: \"5\\t* * * *\", duration: 5m}]",
                "separate the fields with spaces: the schedule contains a tab"
            ),
            ("freeze: [{name: night, schedule: \"5 * * *\", duration: 5m}]", "write the five fields minute, hour,"),
            (
                "freeze: [{name: night, schedule: \"5 * * * *\", duration: 2 hours}]",
                "spec.freeze[0].duration: Invalid value: \"2 hours\": must be a duration in whole numbers"
            ),
            (
                "freeze: [{name: night, schedule: \"5 * * * *\", duration: 5m, timeZone: PST}]",
                "spec.freeze[0].timeZone: Invalid value: \"PST\": write UTC or an IANA time zone"
            ),
            ("freeze: [{name: a, schedule: \"5 * * * *\", duration: 1.5h}]", "whole numbers of d, h, m, s or ms"),
            ("budget: {currency: USD, maxMonthly: \"5,000\"}", "Invalid value: \"5,000\": must be a plain number"),
            ("budget: {currency: USD, maxMonthly: 5k}", "no currency, separator or suffix"),
            ("breakGlass: {from: {groups: [on-call]}, validFor: 1d}", "at most 1h"),
            ("budget: {currency: USD, maxHourly: 12.5}", "requires quotes around a number with a fraction"),
        ])
    func refused(spec: String, message: String) {
        let findings = Self.findings(spec)
        #expect(findings.count == 1 && findings.first?.contains(message) == true, "\(findings)")
    }

    @Test("interlock policy explain shows what the baseline approval covers, and what needs no approval")
    func baseline() {
        func lines(_ rest: String) -> [String] {
            var set = ManifestSet(defaultNamespace: "default")
            set.add([CheckFixture.text(CheckFixture.approvals + rest)], for: .policies)
            return set.policies.compactMap(PolicySummary.init).flatMap(\.lines)
        }
        let title = "  applies the baseline approval to"
        #expect(lines("").contains(title))
        let waived = lines("  - {name: nobody-else, when: \"false\"}\n")
        #expect(!waived.contains(title))
        #expect(
            waived.suffix(2) == [
                "  requires no approval for",
                "  - every change (spec.approvals[1])",
            ])
    }

    @Test("interlock policy explain shows the checks after each task")
    func checks() {
        var set = ManifestSet(defaultNamespace: "default")
        let checks = """
              verification:
                checks:
                - {name: p95, prometheus: {query: p95}, max: "0.8", noWorseThan: 10%, for: 5m}

            """
        set.add([CheckFixture.text(CheckFixture.approvals + checks)], for: .policies)
        let lines = set.policies.compactMap(PolicySummary.init).flatMap(\.lines)
        #expect(lines.contains("  - p95 is at most 0.80 and at most 10% worse than before the task for 5m: p95"))
    }

    @Test("interlock policy explain warns about approvers who are sessions of one role")
    func sessions() {
        var set = ManifestSet(defaultNamespace: "default")
        let users = ["alice", "bob"].map { "\"arn:aws:sts::1:assumed-role/ops/\($0)\"" }.joined(separator: ", ")
        let policy = CheckFixture.approvals.replacing("groups: [platform-approvers]", with: "users: [\(users)]")
        set.add([CheckFixture.text(policy)], for: .policies)
        let lines = set.policies.compactMap(PolicySummary.init).flatMap(\.lines)
        #expect(lines.contains("  cannot tell people apart"))
        #expect(lines.count { $0.contains("all sessions of the IAM role ops count as one person") } == 1)
    }

    @Test("interlock policy explain lists entries that do nothing")
    func ignored() {
        var set = ManifestSet(defaultNamespace: "default")
        let policy = CheckFixture.approvals.replacing("[platform-approvers]", with: "[platform-approvers, \"ops;sre\"]")
        set.add([CheckFixture.text(policy)], for: .policies)
        let lines = set.policies.compactMap(PolicySummary.init).flatMap(\.lines)
        #expect(lines.contains("  HAS ENTRIES WITH NO EFFECT"))
        #expect(
            lines.last?.hasPrefix("  - spec.approvals[0].from.groups[1]: \"ops;sre\" cannot match anything") == true)
    }
}
