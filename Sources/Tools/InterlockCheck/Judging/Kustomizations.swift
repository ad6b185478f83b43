// A check reads the sources of a kustomize repository, not what kustomize builds from them. Many sources look like
// mistakes: workloads have no namespace, and patches are incomplete or define an object twice.

extension SourceText {
    /// kustomize finds the file by its name, and needs neither `apiVersion` nor `kind` in it.
    var isKustomization: Bool {
        ["kustomization.yaml", "kustomization.yml", "Kustomization"].contains(name.split(separator: "/").last ?? "")
    }
}

extension BaseSide {
    /// If this is false, an object can change although its file does not, for example by `replicas` or `namespace`.
    func hasKustomizations(of head: ManifestSet) -> Bool {
        set.kustomizations.map(\.bytes) == head.kustomizations.map(\.bytes)
    }
}

extension CheckInput {
    /// The findings from reading the files. If a kustomize repository has not changed at all, no change can escape the
    /// check, so the errors that its base has too do not fail it. `BaseSide.remarks` reports those as warnings.
    func readingFindings(of set: ManifestSet, beside earlier: BaseSide?) -> [CheckFinding] {
        guard let earlier, !set.kustomizations.isEmpty, plans.isEmpty, base?.map(\.bytes) == subjects.map(\.bytes)
        else { return set.findings }
        let rules: Set<String> = Set(earlier.set.findings.filter { $0.level == .invalid }.map(\.rule))
        let files: Set<String> = Set(subjects.map(\.name))
        return set.findings.filter {
            $0.level != .invalid || !rules.contains($0.rule) || !files.contains($0.place.source)
        }
    }
}

extension ManifestSet {
    /// Advises building the kustomizations, if they have changed or may be the cause of invalid input.
    func kustomizeAdvice(beside base: BaseSide?, isInvalid: Bool) -> [CheckFinding] {
        let hasChanged: Bool = base?.hasKustomizations(of: self) == false
        guard !kustomizations.isEmpty, hasChanged || isInvalid else { return [] }
        let cause: String =
            hasChanged
            ? "a kustomization differs from the base, and its effect was not checked"
            : "the namespaces and patches of kustomizations are not applied"
        return [
            CheckFinding(
                level: .warning, rule: "check/kustomize",
                message: "\(cause); check the output of kustomize build instead of these files",
                place: SourcePlace(source: ""))
        ]
    }
}
