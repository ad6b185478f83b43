extension InterlockMetrics {
    static let admissionPoliciesInForce = "interlock_admission_policies_in_force"

    static let admissionPolicyHelp = [
        // gauge
        admissionPoliciesInForce:
            "1 while the API server's rules that prove who approves are in force, complete and unaltered; otherwise 0."
    ]
}
