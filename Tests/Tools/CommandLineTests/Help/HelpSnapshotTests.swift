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
            OVERVIEW: List changes that are pending approval.

            Lists tasks and direct edits of pools and agents, highest risk first, followed by paused rollouts,
            stalled tasks and unreviewed break-glass approvals.

              interlock pending -A                     # the whole cluster
              interlock pending -n shop --mine         # changes that you can approve
              interlock pending -A -w --sort cost      # watch, highest cost first
              interlock pending -A -o wide             # include plan digests and effects

            COST/H is the additional cost per hour. EXPIRES is the time until the task's deadline or until its
            first approval expires. --mine checks your RBAC permissions and the policies, and includes an
            object if it cannot determine whether your approval would count.

            Exit codes: 0, or 2 if you pass --exit-code and a change is pending approval.

            USAGE: interlock pending [--all-namespaces] [--mine] [--watch] [--sort <sort>] [--output <output>] [--exit-code] [--kubeconfig <file>] [--context <name>] [--namespace <name>]

            OPTIONS:
              -A, --all-namespaces    List all namespaces.
              --mine                  List only changes that you can approve.
              -w, --watch             Watch for changes.
              --sort <sort>           Sort order. Default: danger, or age for JSON and YAML. (values: age,
                                      cost, danger)
              -o, --output <output>   Output format. (values: text, wide, json, yaml; default: text)
              --exit-code             Exit with 2 if a change is pending approval.
              --kubeconfig <file>     Path to the kubeconfig file.
                    Default: $KUBECONFIG, then ~/.kube/config.
              --context <name>        The kubeconfig context to use.
              -n, --namespace <name>  The namespace. Default: the context's namespace.
              --version               Show the version.
              -h, --help              Show help information.
            """#
        ),
        (
            "break-glass",
            #"""
            OVERVIEW: Admit a change in an emergency, without the required approvals.

            You need the RBAC verb breakglass, and a GuardPolicy must list you in breakGlass.

            A break-glass approval replaces missing approvals and overrides freezes. Limits, budgets, rules,
            halts and denials still apply. Interlock reports the approval, it expires after a short time, and
            another approver must review it with interlock approve.

              interlock break-glass triple-h100 -n shop -m "INC-4211: checkout is down, nobody else reachable"

            On a terminal, you confirm by typing the name of the object. Without a terminal, use --digest and
            --yes.

            USAGE: interlock break-glass <object> ... [--message <text>] [--digest <digest>] [--yes] [--kubeconfig <file>] [--context <name>] [--namespace <name>] [--output <output>]

            ARGUMENTS:
              <object>                NAME, KIND/NAME or KIND/NAMESPACE/NAME of a task, pool or agent.

            OPTIONS:
              -m, --message <text>    The reason, which is recorded with the decision.
              --digest <digest>       Proceed only if the plan still has this digest (at least 12 hex digits).
              -y, --yes               Do not ask for confirmation.
              --kubeconfig <file>     Path to the kubeconfig file.
                    Default: $KUBECONFIG, then ~/.kube/config.
              --context <name>        The kubeconfig context to use.
              -n, --namespace <name>  The namespace. Default: the context's namespace.
              -o, --output <output>   Output format. (values: text, json, yaml; default: text)
              --version               Show the version.
              -h, --help              Show help information.
            """#
        ),
        (
            "halt",
            #"""
            OVERVIEW: Stop all changes, or the changes that one policy matches.

            Sets spec.halt on a GuardPolicy. Without a name, the command uses the policy interlock-halt, which
            matches every change, and creates it if necessary. A GitOps sync cannot end the halt: for a named
            policy, a second policy, interlock-halt-NAME, keeps the halt in effect until you run interlock
            resume.

            During a halt, the API server rejects tasks from agents, even if the controller is down. Their
            direct writes are rejected only if Interlock was installed with --guard-writes. The controller
            admits no changes and starts no steps. Nothing is rolled back, and admitted changes stay in effect:
            Karpenter still provisions nodes up to the admitted size, and leases still expire.

            A halt pauses the drains of busy nodes, and the removal of replicas that agents have leased on the
            workloads of others, so both continue to incur cost. The command lists what agents still run, and
            --end-workloads ends it.

              interlock halt -m "INC-4211: agents compete for nodes"
              interlock halt gpu-guard -m "the price book is wrong"
              interlock halt --end-workloads
              interlock halt --status
              interlock resume

            You need the ClusterRole interlock-halter, or permission to patch and create guardpolicies. The
            command asks for confirmation only on a terminal.

            USAGE: interlock halt [<policy>] [--message <reason>] [--status] [--end-workloads] [--yes] [--kubeconfig <file>] [--context <name>] [--namespace <name>] [--output <output>]

            ARGUMENTS:
              <policy>                The GuardPolicy to halt. Default: every change.

            OPTIONS:
              -m, --message <reason>  The reason, which is shown to users whose changes are held.
              --status                Show which policies are halted, since when, by whom and why.
              --end-workloads         Also stop the workloads that agents have started, take back the replicas
                                      that they have added, and revoke the grants of that work.
              -y, --yes               Do not ask for confirmation.
              --kubeconfig <file>     Path to the kubeconfig file.
                    Default: $KUBECONFIG, then ~/.kube/config.
              --context <name>        The kubeconfig context to use.
              -n, --namespace <name>  The namespace. Default: the context's namespace.
              -o, --output <output>   Output format. (values: text, json, yaml; default: text)
              --version               Show the version.
              -h, --help              Show help information.
            """#
        ),
        (
            "resume",
            #"""
            OVERVIEW: End a halt.

            Ends the halt of a GuardPolicy, by default interlock-halt. Pending and admitted changes continue.
            An approval that expired during the halt must be given again.

              interlock resume
              interlock resume gpu-guard

            On a terminal, the command asks for confirmation. Without a terminal, use --yes.

            USAGE: interlock resume [<policy>] [--yes] [--kubeconfig <file>] [--context <name>] [--namespace <name>] [--output <output>]

            ARGUMENTS:
              <policy>                The halted GuardPolicy. Default: interlock-halt.

            OPTIONS:
              -y, --yes               Do not ask for confirmation.
              --kubeconfig <file>     Path to the kubeconfig file.
                    Default: $KUBECONFIG, then ~/.kube/config.
              --context <name>        The kubeconfig context to use.
              -n, --namespace <name>  The namespace. Default: the context's namespace.
              -o, --output <output>   Output format. (values: text, json, yaml; default: text)
              --version               Show the version.
              -h, --help              Show help information.
            """#
        ),
    ]
}
