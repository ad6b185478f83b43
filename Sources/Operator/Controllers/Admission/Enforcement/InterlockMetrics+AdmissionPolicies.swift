extension InterlockMetrics {
    static let admissionPoliciesInForce = "interlock_admission_policies_in_force"

    static let admissionPolicyHelp = [
        // gauge
        admissionPoliciesInForce:
            "1 while the admission policies that verify approvers are in force, complete and unaltered; otherwise 0."
    ]
}
