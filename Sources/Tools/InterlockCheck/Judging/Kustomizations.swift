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
    /// The findings from reading the files. If no file of a kustomize repository has changed, the errors that its base
    /// has too do not fail the check. `BaseSide.remarks` reports those as warnings.
    func readingFindings(of set: ManifestSet, beside earlier: BaseSide?) -> [CheckFinding] {
        guard let earlier, !set.kustomizations.isEmpty, plans.isEmpty, base?.map(\.bytes) == subjects.map(\.bytes)
        else { return set.findings }
        let rules: Set<String> = Set(earlier.set.findings.filter { $0.level == .invalid }.map(\.rule))
        let files: Set<String> = Set((subjects + (base ?? [])).map(\.name))
        return set.findings.filter {
            $0.level != .invalid || !rules.contains($0.rule) || !files.contains($0.place.source)
        }
    }

    /// A kustomization can refer to files that the check does not read, so even equal files do not prove that nothing changed.
    var kustomizeWarnings: [CheckFinding] {
        guard texts.contains(where: \.isKustomization) else { return [] }
        let message: String = """
            kustomizations are not applied, so this check misses what their namespaces, patches, transformers and other \
            directories change; check the output of kustomize build instead of these files
            """
        return [
            CheckFinding(level: .warning, rule: "check/kustomize", message: message, place: SourcePlace(source: ""))
        ]
    }
}
