import Text

/// The keys that sign requests.
package struct AWSCredentials: Sendable, Hashable {
    package var accessKey: String
    package var secretKey: String
    /// Only for temporary keys.
    package var sessionToken: String?
    /// In seconds since 1970; nil if no end is known.
    package var expiry: Int64?

    package init(accessKey: String, secretKey: String, sessionToken: String? = nil, expiry: Int64? = nil) {
        self.accessKey = accessKey
        self.secretKey = secretKey
        self.sessionToken = sessionToken
        self.expiry = expiry
    }

    /// From the variables that all tools for AWS read; nil if one is missing.
    package init?(environment: [String: String]) {
        guard let key = environment.setting("AWS_ACCESS_KEY_ID"),
            let secret = environment.setting("AWS_SECRET_ACCESS_KEY")
        else { return nil }
        self.init(accessKey: key, secretKey: secret, sessionToken: environment.setting("AWS_SESSION_TOKEN"))
    }

    /// From a profile of a shared credentials file; nil if it has no keys there.
    init?(file text: String, profile: String) {
        var values: [String: String] = [:]
        var isInProfile = false
        for line in text.split(whereSeparator: \.isNewline).map(\.withoutOuterSpace) {
            if line.hasPrefix("[") {
                isInProfile = line.dropFirst().prefix { $0 != "]" }.withoutOuterSpace == profile
            } else if isInProfile, let sign = line.firstIndex(of: "=") {
                values[line[..<sign].withoutOuterSpace.uppercased()] = String(line[sign...].dropFirst())
            }
        }
        self.init(environment: values)
    }

    /// What no error may repeat.
    package var secrets: [String] { [secretKey, sessionToken].compactMap(\.self) }
}

extension AWSCredentials: CustomStringConvertible, CustomReflectable {
    package var description: String { "keys for AWS" }
    package var customMirror: Mirror { Mirror(self, children: [:]) }
}

extension [String: String] {
    /// Nil if the variable is empty. A Secret that was made from a file often ends with a line break.
    func setting(_ name: String) -> String? {
        self[name].map(\.withoutOuterSpace).flatMap { $0.isEmpty ? nil : $0 }
    }
}
