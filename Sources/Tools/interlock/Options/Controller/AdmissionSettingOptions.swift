import ArgumentParser
import Controllers
import InterlockClient

/// The lists that `install` writes into the admission policies.
struct AdmissionSettingOptions: ParsableArguments {
    private static let keeping: String =
        "Repeatable. With --apply, the default is the installed setting, and '' clears it."

    @Option(
        help: ArgumentHelp(
            "Service account of a GitOps tool that may write without mutating admission.",
            discussion:
                "Use the form system:serviceaccount:NAMESPACE:NAME. kubectl scale is then rejected for pools. \(keeping)",
            valueName: "user"))
    var syncAccount: [String] = []

    @Option(
        help: ArgumentHelp(
            "Only members of these groups may change GuardPolicies and PriceBooks.", discussion: keeping,
            valueName: "group"))
    var policyEditorGroup: [String] = []

    @Option(
        help: ArgumentHelp(
            "Annotation that another mutating webhook adds to NodePools, node groups or Nodes.", discussion: keeping,
            valueName: "key"))
    var foreignAnnotation: [String] = []

    @Option(help: ArgumentHelp("Label that such a webhook adds.", discussion: keeping, valueName: "key"))
    var foreignLabel: [String] = []

    var settings: Installation.Settings {
        let all: Installation.Settings = [
            .syncAccounts: syncAccount, .policyEditorGroups: policyEditorGroup, .foreignAnnotations: foreignAnnotation,
            .foreignLabels: foreignLabel,
        ]
        return all.filter { !$0.value.isEmpty }.mapValues { $0 == [""] ? [] : $0 }
    }

    func validate() throws {
        for (setting, names) in settings {
            for name in names {
                if let problem = setting.problem(with: name) {
                    throw ValidationError("\(name.debugDescription) \(problem)")
                }
            }
        }
    }
}
