/// Recognizes the names that AWS's tools give a session when the caller gives none.
enum GeneratedSessionName {
    /// The time or a random number follows each of these.
    private static let stems: [String] = [
        "botocore-session-", "AWSCLI-Session-", "aws-go-sdk-", "aws-sdk-js-session-", "aws-sdk-js-", "aws-sdk-java-",
        "aws-sdk-php-", "assume-role-from-profile-", "assume-role-provider-",
    ]
    /// The session name that `aws eks get-token --role-arn` uses.
    private static let constant: String = "EKSGetTokenAuth"

    /// What comes before such a name at the end of `name`; nil if it ends with none.
    static func prefix(of name: String) -> String? {
        if name.hasSuffix(constant) { return String(name.dropLast(constant.count)) }
        let digits = name.reversed().prefix { $0.isASCII && $0.isNumber }.count
        guard digits > 0 else { return nil }
        let rest = name.dropLast(digits)
        if let stem = stems.first(where: rest.hasSuffix) { return String(rest.dropLast(stem.count)) }
        // aws-iam-authenticator and version 1 of the AWS SDK for Go use the Unix time in nanoseconds as the name; these
        // prefixes cover the years 2023 to 2033. A number after `#` is the subject of an OpenID token instead.
        let isTime = digits == 19 && ["17", "18", "19"].contains(name.suffix(digits).prefix(2)) && rest.last != "#"
        return isTime ? String(rest) : nil
    }
}
