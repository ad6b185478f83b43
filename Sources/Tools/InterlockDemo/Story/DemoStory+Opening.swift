import DevCluster
import FoundationEssentials
import InterlockClient
import InterlockReports
import KubeCore

extension DemoStory {
    mutating func open() async throws {
        let terminal = report.terminal
        terminal.line(terminal.styled("Interlock demo", .bold) + "  \(InterlockVersion.text)")
        terminal.line("API server (in this process)  \(stage.endpoint.url)")
        terminal.line("Controller log                \(stage.controllerLog.path)")
        report.progress("installing Interlock")
        try await stage.admin.installEmbedded()
        try await installKarpenterDefinitions()
        try await stage.guardWrites()
        try await stage.startController()
        report.progress("waiting until the controller accepts approvals")
        try await stage.admin.awaitAdmissionRecord()
        terminal.clearProgress()
    }

    /// Commands to try with the user's own kubectl.
    func printNextSteps() throws {
        let terminal = report.terminal
        // An installed program has no examples beside it.
        let task = stage.folder.appending(path: "retire-h100.yaml").path
        try UserFile.write(Array(try EmbeddedFiles.text(of: "examples/story/11-task-delete-pool.yaml").utf8), to: task)
        terminal.line()
        terminal.line("The API server is still running. Try these commands in another terminal:")
        terminal.line("  export KUBECONFIG=\(stage.folder.path)/kubeconfig")
        for command in [
            "kubectl get agenttasks,gpunodepools,agentconfigs,guardpolicies -A",
            "kubectl -n checkout-prod describe agenttask triple-h100",
            "kubectl explain guardpolicy.spec.bounds",
            "KUBECONFIG=$KUBECONFIG-agent-bot kubectl create -f \(task)   # needs two approvals",
            "interlock why agenttask/retire-h100 -n checkout-prod",
            "KUBECONFIG=$KUBECONFIG-alice interlock approve agenttask/retire-h100 -n checkout-prod -m \"CHG-902\"",
            #"kubectl -n checkout-prod patch gpool h100-inference --type merge -p '{"spec":{"replicas":7}}'   # also needs approval"#,
        ] { terminal.line("  " + terminal.styled(command, .cyan)) }
        terminal.line("To try the web console with a month of simulated history, run: interlock demo --console")
        terminal.line(
            "The same directory has kubeconfigs for alice, bob, agent-bot and the controller. Press Ctrl-C to stop.")
    }
}
