/// The input of one check.
package struct CheckInput: Sendable {
    package internal(set) var subjects: [SourceText] = []
    var policies: [SourceText] = []
    /// The same files before the change; nil if they are not given.
    var base: [SourceText]?
    var plans: [PlanInput] = []
    /// The configuration of the plans, if the user named it.
    var source: TerraformSource?
    /// Files in the folders that were not read.
    private(set) var skipped: [InputFiles.SkippedFile] = []

    /// For excerpts in the report.
    package var texts: [SourceText] { subjects + policies + (base ?? []) + (source?.texts ?? []) }

    package init(subjects: [SourceText] = [], policies: [SourceText] = []) {
        self.subjects = subjects
        self.policies = policies
    }

    package init(files: [String], policies: [String], plans: [String], source: String? = nil, base: [String] = [])
        throws
    {
        // A change may add the first file, or delete the last.
        let all = try InputFiles(reading: files, allowsEmptyFolders: !base.isEmpty)
        self.base = base.isEmpty ? nil : try InputFiles(reading: base, allowsEmptyFolders: true).texts
        let names = Set(all.texts.map(\.name))
        subjects = all.texts
        // A file that is in both is checked, and its policies apply anyway.
        let rules = try InputFiles(reading: policies.filter { $0 != "-" || !names.contains("standard input") })
        self.policies = rules.texts.filter { !names.contains($0.name) }
        var named = names.union(self.policies.map(\.name))
        skipped = (all.skipped + rules.skipped).filter { named.insert($0.path).inserted }
        self.plans = try plans.map { try PlanInput(path: $0) }
        self.source = try source.map { try TerraformSource(folder: $0) }
    }

    package func manifests(defaultNamespace: String) -> ManifestSet {
        var set = ManifestSet(defaultNamespace: defaultNamespace)
        set.add(policies, for: .policies)
        set.add(subjects, for: .subjects)
        if let base, !set.redefinedRules.isEmpty {
            set.resolveRedefinedRules(deployedBy: BaseSide(base, defaultNamespace: defaultNamespace).set)
        }
        return set
    }

    package func report(_ set: ManifestSet, live: LiveSide?, settings: CheckSettings) -> CheckReport {
        let base = base.map { BaseSide($0, defaultNamespace: settings.namespace) }
        var judge = CheckJudge(set, live: live, base: base, settings: settings)
        var report = CheckReport()
        report.comparison = base != nil ? .base : live != nil ? .cluster : .nothing
        report.changes = judge.judgeAll()
        let uncounted = judge.judgeUncounted()
        report.changes += uncounted.changes
        for plan in plans { report.changes.append(judge.judge(plan, from: source)) }
        let reading: [CheckFinding] = readingFindings(of: set, beside: base)
        report.remarks =
            reading + judge.findingsOfSkipped() + InputFiles.SkippedFile.notes(skipped)
            + (base?.remarks(on: set) ?? []) + uncounted.remarks + judge.remarks
        report.remarks += kustomizeWarnings
        if !policies.isEmpty, judge.policyCount == 0, !reading.contains(where: { $0.level == .invalid }) {
            // Without this error, a mistyped folder would look like a policy that allows everything.
            report.remarks.append(
                CheckFinding(
                    level: .invalid, rule: "check/policies",
                    message: "there is no GuardPolicy in the files of --policy",
                    place: SourcePlace(source: policies[0].name)))
        }
        report.policyCount = judge.policyCount
        report.unchanged = judge.unchanged
        return report
    }
}
