import HTTP

/// The names of regions.
package enum AWSRegion {
    /// The one that the variables of AWS' tools name.
    package static func configured(in environment: [String: String]) -> String? {
        environment.setting("AWS_REGION") ?? environment.setting("AWS_DEFAULT_REGION")
    }

    /// The one in a host such as `aps-workspaces.eu-west-1.amazonaws.com`, also of a private endpoint.
    package static func named(by endpoint: AWSEndpoint, service: String) -> String? {
        let labels = endpoint.hostName.split(separator: ".")
        return labels.firstIndex { $0.hasPrefix(service) }.flatMap { labels.dropFirst($0 + 1).first }
            .flatMap { labels.contains("amazonaws") || labels.last == "aws" ? String($0) : nil }
    }

    /// Whether it can stand in a host and in a signature's scope.
    package static func isValid(_ region: String) -> Bool {
        !region.isEmpty && region.utf8.allSatisfy { HTTPHost.isCharacter($0) && !":[]".utf8.contains($0) }
    }
}
