import ArgumentParser
import Controllers
import InterlockAPI
import InterlockClient

/// The groups whose members are agents for the admission policies.
struct AgentGroupOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Group whose members are agents, as given to interlock install. Repeatable.",
            discussion: "The cluster's admission policies must list exactly these groups.",
            valueName: "group"))
    var agentGroup: [String] = []

    func validate() throws {
        if agentGroup.contains(where: \.isEmpty) { throw ValidationError("--agent-group must not be empty") }
    }

    /// The admission policies that the controller must find in the cluster.
    ///
    /// - Parameter namespace: of the controller.
    func expectedAdmission(in namespace: String = Manifests.defaultNamespace) throws -> ExpectedAdmission {
        try Manifests.expectedAdmission(
            agentGroups: agentGroup.isEmpty ? [AdmissionManifests.agentGroup] : agentGroup, namespace: namespace)
    }
}
