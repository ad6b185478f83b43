import ArgumentParser
import Testing

@testable import interlock

/// The help of commands for decisions. If you change a help text, copy the new text to this file.
@Suite("Help texts")
struct HelpSnapshotTests {
    @Test("a help text changes only with this file", arguments: snapshots)
    func help(name: String, expected: String) throws {
        let command = try #require(Interlock.configuration.subcommands.first { $0._commandName == name })
        let text = Interlock.helpMessage(for: command, columns: 100)
        #expect(text.split(separator: "\n") == expected.split(separator: "\n"))
    }

    static let snapshots: [(String, String)] = [
        (
            "pending",
            #"""
            OVERVIEW: List what waits for a person.

            Lists tasks, and direct edits of pools and agents, the most dangerous first. Paused rollouts,
            stalled tasks and emergency approvals without a review follow.

              interlock pending -A                     # the whole cluster
              interlock pending -n shop --mine         # what your approval would count for
              interlock pending -A -w --sort cost      # keeps watching, the highest cost first
              interlock pending -A -o wide             # with the digests and effects of the plans

            COST/H is the additional cost per hour. EXPIRES is the time until the task's deadline, or until its
            first approval expires. --mine uses your RBAC rights and the policies. If it is unknown whether
            your approval would count, the object is listed.

            Exit codes: 0, or with --exit-code 2 if an approval is missing.

            USAGE: interlock pending [--all-namespaces] [--mine] [--watch] [--sort <sort>] [--output <output>] [--exit-code] [--kubeconfig <file>] [--context <name>] [--namespace <name>]

            OPTIONS:
              -A, --all-namespaces    List all namespaces.
              --mine                  List only what your approval would count for.
              -w, --watch             Keep watching for changes.
              --sort <sort>           What comes first. Default: danger; in JSON and YAML, age. (values: age,
                                      cost, danger)
              -o, --output <output>   Output format. (values: text, wide, json, yaml; default: text)
              --exit-code             Exit with 2 if an approval is missing.
              --kubeconfig <file>     Path of the kubeconfig file.
                    Default: $KUBECONFIG, then ~/.kube/config.
              --context <name>        The kubeconfig context to use.
              -n, --namespace <name>  The namespace. Default: that of the context.
              --version               Show the version.
              -h, --help              Show help information.
            """#
        ),
        (
            "break-glass",
            #"""
            OVERVIEW: Approve an urgent plan without the missing approvals.

            For emergencies. You need the RBAC verb breakglass, and a GuardPolicy that names you in breakGlass.

            This emergency approval replaces missing approvals and overrides freezes. Limits, budgets, rules,
            halts and denials still apply. Interlock reports it, it expires after some minutes, and another
            approver must review it with interlock approve.

              interlock break-glass triple-h100 -n shop -m "INC-4211: checkout is down, nobody else reachable"

            On a terminal, you confirm with the name of the object. Without a terminal, use --digest and --yes.

            USAGE: interlock break-glass <object> ... [--message <text>] [--digest <digest>] [--yes] [--kubeconfig <file>] [--context <name>] [--namespace <name>] [--output <output>]

            ARGUMENTS:
              <object>                NAME, KIND/NAME or KIND/NAMESPACE/NAME of a task, pool or agent.

            OPTIONS:
              -m, --message <text>    The reason, which is kept in the record.
              --digest <digest>       Decide only if the plan still has this digest (at least 12 hex digits).
              -y, --yes               Do not ask for confirmation.
              --kubeconfig <file>     Path of the kubeconfig file.
                    Default: $KUBECONFIG, then ~/.kube/config.
              --context <name>        The kubeconfig context to use.
              -n, --namespace <name>  The namespace. Default: that of the context.
              -o, --output <output>   Output format. (values: text, json, yaml; default: text)
              --version               Show the version.
              -h, --help              Show help information.
            """#
        ),
        (
            "halt",
            #"""
            OVERVIEW: Stop all changes, or those that one policy matches.

            Sets spec.halt of a GuardPolicy. Without a name, this is interlock-halt, which matches every
            change; the command creates it if necessary. A GitOps sync cannot end the halt: for a named policy,
            a second policy interlock-halt-NAME keeps it until interlock resume.

            During a halt, the API server rejects the tasks of agents, even if the controller is down. Their
            direct writes are rejected only in an installation with --guard-writes. The controller admits no
            change and starts no step. Nothing is undone, and what was admitted stays in effect: Karpenter
            still makes nodes up to the admitted number, and leases still end.

            A halt pauses the drains of busy nodes, and those nodes keep costing money.

              interlock halt -m "INC-4211: agents compete for nodes"
              interlock halt gpu-guard -m "the price book is wrong"
              interlock halt --status
              interlock resume

            You need the ClusterRole interlock-halter, or permission to patch and create guardpolicies. The
            command asks for confirmation only on a terminal.

            USAGE: interlock halt [<policy>] [--message <reason>] [--status] [--yes] [--kubeconfig <file>] [--context <name>] [--namespace <name>] [--output <output>]

            ARGUMENTS:
              <policy>                The GuardPolicy to halt. Default: every change.

            OPTIONS:
              -m, --message <reason>  The reason. Users whose changes are held can read it.
              --status                Show which policies are halted, since when, by whom and why.
              -y, --yes               Do not ask for confirmation.
              --kubeconfig <file>     Path of the kubeconfig file.
                    Default: $KUBECONFIG, then ~/.kube/config.
              --context <name>        The kubeconfig context to use.
              -n, --namespace <name>  The namespace. Default: that of the context.
              -o, --output <output>   Output format. (values: text, json, yaml; default: text)
              --version               Show the version.
              -h, --help              Show help information.
            """#
        ),
        (
            "resume",
            #"""
            OVERVIEW: End a halt.

            Ends the halt of a GuardPolicy. Without a name, this is interlock-halt. Waiting and admitted
            changes continue. An approval that expired during the halt must be given again.

              interlock resume
              interlock resume gpu-guard

            On a terminal, the command asks for confirmation. Without a terminal, use --yes.

            USAGE: interlock resume [<policy>] [--yes] [--kubeconfig <file>] [--context <name>] [--namespace <name>] [--output <output>]

            ARGUMENTS:
              <policy>                The halted GuardPolicy. Default: interlock-halt.

            OPTIONS:
              -y, --yes               Do not ask for confirmation.
              --kubeconfig <file>     Path of the kubeconfig file.
                    Default: $KUBECONFIG, then ~/.kube/config.
              --context <name>        The kubeconfig context to use.
              -n, --namespace <name>  The namespace. Default: that of the context.
              -o, --output <output>   Output format. (values: text, json, yaml; default: text)
              --version               Show the version.
              -h, --help              Show help information.
            """#
        ),
    ]
}
