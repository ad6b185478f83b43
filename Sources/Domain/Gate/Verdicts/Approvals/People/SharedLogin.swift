/// A login that several people can use, and whose usernames do not tell them apart.
enum SharedLogin: Sendable, Hashable {
    /// An IAM role, by its name in lower case.
    case role(String, account: String)
    /// The users of `sts:GetFederationToken`.
    case federation(account: String)
    /// An IAM role that an administrator mapped to a username that ends with the session name.
    case sessions(prefix: String)
    /// The built-in credentials of a cluster or an account. The value is their display name.
    case administrator(String)

    init?(administrator name: String) {
        switch name {
        // One kubeconfig has both a certificate and a token, with different names.
        case "masterclient", "clusterAdmin", "clusterUser": self = .administrator("the local accounts of AKS")
        case "kubernetes-admin", "kubernetes-super-admin", "system:admin", "kube:admin":
            self = .administrator("the cluster's built-in administrator")
        default: return nil
        }
    }

    /// Why its users are not told apart, for display.
    var reason: String {
        switch self {
        case .role(let name, _):
            "all sessions of the IAM role \(name.shown) count as one person, because the caller chooses the session name"
        case .federation(let account):
            "all federated users of account \(account.shown) count as one person, because the caller chooses the name"
        case .sessions(let prefix):
            (prefix.isEmpty ? "all generated session names" : "all names that begin with \(prefix.shown)")
                + " count as one person, because they are sessions of an IAM role, and the caller chooses the session name"
        case .administrator(let title): "everyone who uses \(title.shown) has the same name"
        }
    }

    var remedy: String {
        switch self {
        case .role, .federation, .sessions: "sign in with IAM Identity Center, or give each person their own role"
        case .administrator: "give each person their own login"
        }
    }
}
