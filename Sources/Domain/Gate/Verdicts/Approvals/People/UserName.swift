/// What a username proves about the person behind it.
///
/// Cloud providers give one person many names, and many people one name. Only the name is known here, so this type errs
/// on the safe side: it may treat two people as one, which requires an additional approver, but it never treats one
/// name as two people.
enum UserName: Sendable, Hashable {
    /// The name of an individual, normalized so that all recognizable names of that person are equal.
    case personal(String)
    /// A name that anyone with access to a shared login can have.
    ///
    /// `claim` is the normalized name of the person that the caller claims to be. It is not verified.
    case shared(SharedLogin, claim: String?)

    init(_ name: String) {
        self =
            Self.ofAWS(name) ?? SharedLogin(administrator: name).map { .shared($0, claim: nil) } ?? Self.ofOther(name)
    }

    var login: SharedLogin? {
        if case .shared(let login, _) = self { login } else { nil }
    }

    /// The names that EKS gives by default, in any partition: `arn:PARTITION:SERVICE::ACCOUNT:TYPE/…`.
    private static func ofAWS(_ name: String) -> UserName? {
        let fields = name.split(separator: ":", omittingEmptySubsequences: false)
        let path = (fields.last ?? "").split(separator: "/", omittingEmptySubsequences: false)
        let isARN = fields.count >= 6 && fields[fields.count - 6] == "arn"
        let account = isARN ? String(fields[fields.count - 2]) : ""
        guard let type = path.first, let last = path.last else { return nil }
        switch type {
        case "assumed-role" where path.count > 2 && isSingleSignOn(path[path.count - 2]):
            return .personal(spelling(of: last))
        case "assumed-role" where path.count > 1:
            let role = SharedLogin.role(path[max(1, path.count - 2)].lowercased(), account: account)
            return .shared(role, claim: path.count > 2 ? claim(of: last) : nil)
        case "role" where isARN && path.count > 1:
            return .shared(.role(last.lowercased(), account: account), claim: nil)
        case "federated-user" where isARN: return .shared(.federation(account: account), claim: claim(of: last))
        case "root" where isARN: return .shared(.administrator("the root user of account \(account)"), claim: nil)
        case "user" where isARN && path.count > 1: return .personal(spelling(of: last))
        default: return nil
        }
    }

    /// A name that an administrator formed, such as `admin:{{SessionName}}`, or that an identity provider gave.
    private static func ofOther(_ name: String) -> UserName {
        // Kubernetes' own usernames end with object names, which must not be mistaken for session names.
        if name.hasPrefix("system:") { return .personal(name) }
        if let prefix = GeneratedSessionName.prefix(of: name) { return .shared(.sessions(prefix: prefix), claim: nil) }
        let parts = name.split(whereSeparator: { ":/#".contains($0) })
        guard let last = parts.last else { return .personal(name) }
        let isOfPerson = isAddress(last) || (parts.count > 1 && isSingleSignOn(parts[parts.count - 2]))
        return .personal(isOfPerson ? spelling(of: last) : name)
    }

    /// IAM Identity Center makes these roles, lets nobody else change them, and names each session after its user.
    private static func isSingleSignOn(_ role: Substring) -> Bool {
        let parts = role.split(separator: "_", omittingEmptySubsequences: false)
        guard parts.count > 2, parts[0] == "AWSReservedSSO", let suffix = parts.last else { return false }
        return suffix.count == 16 && suffix.allSatisfy { $0.isASCII && $0.isHexDigit }
    }

    /// Whether it is an e-mail address, also after `{{SessionName}}` has turned its `@` into `-`.
    private static func isAddress(_ text: Substring) -> Bool {
        if text.dropFirst().dropLast().contains("@") { return true }
        guard let dot = text.lastIndex(of: ".") else { return false }
        let ending = text[dot...].dropFirst()
        return text[..<dot].contains("-") && ending.count > 1 && ending.allSatisfy(\.isLetter)
    }

    /// Google, Microsoft and AWS ignore the case of a login, but pass it on as it was typed or stored.
    private static func spelling(of person: Substring) -> String {
        String(person.lowercased().map { $0 == "@" ? "-" : $0 })
    }

    private static func claim(of session: Substring) -> String? {
        session.isEmpty || GeneratedSessionName.prefix(of: String(session)) != nil ? nil : spelling(of: session)
    }
}
