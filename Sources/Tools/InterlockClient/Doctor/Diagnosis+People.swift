import Gate

extension Diagnosis {
    /// Whether the names of the caller and of approvers tell people apart.
    ///
    /// - Parameters:
    ///   - approvers: the users that bindings let approve or use a break-glass.
    ///   - gitVersion: the API server's.
    static func people(caller: String, approvers: [String], gitVersion: String) -> [DoctorFinding] {
        let platform = SeparationWarning.Platform(gitVersion: gitVersion)
        let own = SeparationWarning.about(user: caller, on: platform).map {
            DoctorFinding.warning("you are \(printable(caller)): \($0.reason)", remedy: $0.remedy)
        }
        let others = SeparationWarning.about(users: approvers.filter { $0 != caller }, on: platform).map {
            DoctorFinding.warning("approvers \($0.finding)", remedy: $0.remedy)
        }
        return [own ?? .ok("you are \(printable(caller)), which does not look like a shared login")]
            + others
    }
}
