import InterlockAPI

/// A warning that usernames cannot show whether the requester and the approver are different people.
///
/// All functions are pure and run in time linear in the number of names.
public struct SeparationWarning: Sendable, Hashable, CustomStringConvertible {
    /// A cloud's managed Kubernetes.
    public enum Platform: String, Sendable, CaseIterable {
        case eks = "EKS"
        case gke = "GKE"
        case aks = "AKS"
    }

    /// The names that it is about, as they were given; empty if it is about a whole cluster.
    public var users: [String]
    /// What cannot be told apart, without a period.
    public var reason: String
    /// What to do about it, without a period.
    public var remedy: String

    /// One sentence for people, without a period.
    public var description: String { "\(finding); \(remedy)" }

    /// The first names and the reason, for display.
    public var finding: String {
        guard !users.isEmpty else { return reason }
        let more = users.count > 3 ? " and \(users.count - 3) more" : ""
        return "\(users.prefix(3).map(\.shown).joined(separator: ", "))\(more): \(reason)"
    }

    /// The warning about one user; nil if nothing in the name shows that others can have it.
    ///
    /// - Parameter platform: the cluster's, if it is known.
    public static func about(user: String, on platform: Platform? = nil) -> SeparationWarning? {
        if let login = UserName(user).login {
            return SeparationWarning(
                users: [user], reason: "\(login.reason), and anyone who also has another login counts twice",
                remedy: login.remedy)
        }
        if user.hasPrefix("system:serviceaccount:") || user.lowercased().hasSuffix(".gserviceaccount.com") {
            return SeparationWarning(
                users: [user], reason: "anyone who can get a token for a service account can act under its name",
                remedy: "have users approve with their own accounts")
        }
        guard platform == .eks, !user.hasPrefix("arn:"), !user.hasPrefix("system:") else { return nil }
        return SeparationWarning(
            users: [user],
            reason: "if an access entry or aws-auth maps an IAM role to this name, the name does not identify a person",
            remedy: "leave the username of the access entry empty, so that the name shows the role")
    }

    /// The warnings about the users that a policy or a RoleBinding lists, in their order: one for all names of a
    /// shared login, and one for all names of one person.
    public static func about(users: [String], on platform: Platform? = nil) -> [SeparationWarning] {
        var warnings: [SeparationWarning] = []
        var places: [SeparationWarning: Int] = [:]
        let users = users.withoutRepetition
        let people = Dictionary(grouping: users, by: UserName.init)
        for user in users {
            let twice = SeparationWarning(
                users: people[UserName(user)] ?? [],
                reason: "these names belong to the same person, who counts as one approver",
                remedy: "add other approvers if a rule requires more than one")
            guard var warning = about(user: user, on: platform) else {
                if twice.users.count > 1, twice.users.first == user { warnings.append(twice) }
                continue
            }
            warning.users = []
            if places[warning] == nil {
                places[warning] = warnings.count
                warnings.append(warning)
            }
            if let place = places[warning] { warnings[place].users.append(user) }
        }
        return warnings
    }

    /// The warnings about the users whom a policy lets approve or use a break-glass, and about identities that list
    /// shared names. It cannot know the members of groups.
    public static func about(policy: GuardPolicySpec, on platform: Platform? = nil) -> [SeparationWarning] {
        let approvers = policy.approvals.flatMap(\.approvers).flatMap(\.users) + (policy.breakGlass?.from.users ?? [])
        let listed = policy.identities.flatMap(\.users).filter { UserName($0).login != nil }
        return about(users: approvers + listed, on: platform)
    }

    /// The warning that applies to the members of any group on this platform; nil if each person has exactly one name.
    public static func about(platform: Platform) -> SeparationWarning? {
        switch platform {
        case .eks:
            SeparationWarning(
                users: [],
                reason: """
                    on EKS, all sessions of an ordinary IAM role count as one person, and a person who can assume two \
                    such roles counts twice
                    """,
                remedy: "have approvers sign in with IAM Identity Center")
        case .aks:
            SeparationWarning(
                users: [],
                reason:
                    "on AKS, all users of the local accounts share one name, and count a second time under their own names",
                remedy: "use Microsoft Entra ID and disable local accounts")
        case .gke: nil
        }
    }
}

extension SeparationWarning.Platform {
    /// The platform that an API server's `gitVersion` names, as in `v1.33.5-eks-113cf36`. AKS does not mark it.
    public init?(gitVersion: String) {
        guard let named = [Self.eks, .gke].first(where: { gitVersion.contains("-" + $0.rawValue.lowercased()) }) else {
            return nil
        }
        self = named
    }
}
