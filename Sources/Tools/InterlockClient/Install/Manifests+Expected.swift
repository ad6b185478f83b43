import ClusterAccess
import InterlockAPI

extension Manifests {
    package static func expectedAdmission(agentGroups: [String], namespace: String) throws -> ExpectedAdmission {
        ExpectedAdmission(
            variants: try admissionVariants(agentGroups: agentGroups, controllerUser: controllerUser(in: namespace)),
            probedPolicy: AdmissionManifests.probedPolicy, agentGroups: agentGroups)
    }
}
