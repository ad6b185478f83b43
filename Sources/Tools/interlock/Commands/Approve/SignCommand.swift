import ArgumentParser
import Gate
import InterlockCheck
import InterlockClient
import InterlockReports
import JSON
import KubeCore
import KubeRuntime
import Text
import YAML

struct SignCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sign",
        abstract: "Approve changes to pools and agents in a pull request.",
        discussion: """
            Plans the manifests in the same way as check, shows each plan that requires approval, and adds your SSH \
            signature to its manifest. Commit the result. After the merge, the controller admits the change if its \
            plan is unchanged.

              interlock sign deploy/ --base ../main/deploy/ --policy policies/ --sign-with KEY --principal alice -m "Q4 plan"
              interlock sign deploy/ --context prod --for-cluster prod --sign-with KEY --principal alice -m "Q4 plan"

            The signature is valid for as long as the approval rules allow. Without a terminal, identify each plan with --digest.
            """)

    @Argument(
        help: ArgumentHelp("Files or directories with the changed manifests, or - with --print.", valueName: "path"))
    var paths: [String]

    @Option(help: ArgumentHelp("The same files on the base branch. Repeatable.", valueName: "path"))
    var base: [String] = []

    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp("Files or directories with policies, prices and namespaces.", valueName: "path"))
    var policy: [String] = []

    @Option(
        name: .customLong("sign-with"),
        help: ArgumentHelp("Your SSH private key, or its public key if ssh-agent has it.", valueName: "key"))
    var key: String

    @Option(help: ArgumentHelp("Your name in the policy's signers.", valueName: "principal"))
    var principal: String

    @Option(
        name: [.customShort("m"), .long],
        help: ArgumentHelp("The reason, which is recorded with the approval.", valueName: "text"))
    var message: String

    @Option(
        help: ArgumentHelp(
            "Sign only the plan with this review digest, without confirmation. Repeatable.", valueName: "digest"))
    var digest: [String] = []

    @Option(
        name: .customLong("for-cluster"),
        help: ArgumentHelp(
            "A cluster in which the signature counts: its controller's --cluster-name, or the UID of its namespace kube-system. Repeatable. Default: all clusters.",
            valueName: "name"))
    var clusters: [String] = []

    @Flag(name: .customLong("print"), help: "Print the signatures as kustomize patches instead of editing files.")
    var prints: Bool = false

    @Option(
        name: .customLong("as-user"),
        help: ArgumentHelp("The account of the sync tool, for policies that select users.", valueName: "name"))
    var user: String?

    @Option(
        name: .customLong("as-group"), help: ArgumentHelp("A group of that account. Repeatable.", valueName: "name"))
    var groups: [String] = []

    @OptionGroup(title: "Cluster") var connection: ConnectionOptions

    func validate() throws {
        guard base.isEmpty == connection.namesCluster else {
            throw ValidationError(
                "specify the current state with either --base, or --kubeconfig or --context")
        }
        if let wrong = clusters.first(where: { !ClusterIdentity.isName($0) }) {
            throw ValidationError("--for-cluster needs \(ClusterIdentity.nameSyntax), not \"\(printable(wrong))\"")
        }
        if paths.contains("-"), !prints { throw ValidationError("standard input cannot be edited; add --print") }
    }

    func run() async throws {
        let input = try CheckInput(files: paths, policies: policy, plans: [], base: base)
        let environment = ConnectionOptions.environment
        let terminal: Terminal =
            prints ? .standardError(environment: environment) : .standardOutput(environment: environment)
        let report = try await connection.report(on: input) { namespace, _ in
            var settings = CheckSettings(
                namespace: namespace, requester: user, groups: groups.isEmpty ? nil : groups, now: .systemNow(),
                allowsNoPrices: false)
            settings.explains = true
            return settings
        }
        if let code = report.exitCode, code != .approvalNeeded {
            terminal.lines(CheckText(terminal: terminal, texts: input.texts).lines(of: report))
            throw CommandExit(code: code, message: "interlock: nothing was signed")
        }
        guard report.exitCode != nil || !digest.isEmpty else { return terminal.line("No change requires approval.") }
        let chosen = try choose(from: report.changes.compactMap(ManifestApproval.init))
        if clusters.isEmpty {
            Terminal.writeError(
                "warning: the signature names no cluster, so it admits this change in every cluster that accepts your key; to limit it, add --for-cluster"
            )
        }
        var edits = ManifestEdits(input.subjects)
        var (patches, results): ([JSONValue], [String]) = ([], [])
        for approval in chosen {
            terminal.lines(approval.lines(on: terminal) + [""])
            let signed = try await sign(approval)
            patches.append(approval.patch(with: signed))
            let place = prints ? "the patch" : printable(try approval.add(signed, to: &edits))
            results.append(
                "Signed \(approval.title)\(clusters.isEmpty ? "" : " for \(signed.statement.clusters.inWords)"). Commit \(place), and merge it before \(signed.statement.expires)."
            )
        }
        if prints { print(patches.yaml(), terminator: "") } else { try edits.write() }
        let unsigned = report.changes.count { $0.answer == .approvalNeeded } - chosen.count
        if unsigned > 0 {
            results.append("Not signed: \(NumberText.count(unsigned, "other change")) that will require approval.")
        }
        terminal.lines(results)
    }

    private func choose(from approvals: [ManifestApproval]) throws -> [ManifestApproval] {
        guard !approvals.isEmpty else {
            throw CommandExit.error(
                "nothing to sign: only edits of pools and agents can be signed, and only under an approval rule with signers or allowedSigners"
            )
        }
        guard !digest.isEmpty || Confirmation.standard().isPossible else {
            throw CommandExit.error(
                "without a terminal, identify each plan with --digest; \(Invocation.command("check")) prints the review digests"
            )
        }
        for wanted in digest where !approvals.contains(where: { DigestText.begins($0.digest, with: wanted) }) {
            throw CommandExit.error(
                "no plan has the review digest \(printable(wanted)); run \(Invocation.command("check")) again, and review what changed"
            )
        }
        return approvals.filter { approval in
            digest.isEmpty || digest.contains { DigestText.begins(approval.digest, with: $0) }
        }
    }

    private func sign(_ approval: ManifestApproval) async throws -> SignedStatement {
        guard !digest.isEmpty || Confirmation.standard().agrees(to: "Sign this plan of \(approval.title)?") else {
            throw CommandExit.error("nothing was signed")
        }
        let statement = try approval.statement(
            by: principal, because: message, for: Set(clusters).sorted(), now: .systemNow())
        return try await SigningProgram(environment: ConnectionOptions.environment).signed(statement, with: key)
    }
}
