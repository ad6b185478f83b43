/// The team of each namespace, for a budget per team.
package struct Teams: Sendable, Hashable {
    /// By namespace; without those that belong to no team.
    package let names: [String: String]

    package init(_ names: [String: String] = [:]) { self.names = names }

    func team(of namespace: String) -> Team { Team(name: names[namespace] ?? "", all: self) }
}

/// Namespaces that share the limits of a budget. All namespaces without a team share one limit, so omitting the label
/// gains nothing.
public struct Team: Sendable, Hashable {
    /// Empty for the namespaces without a team.
    let name: String
    fileprivate let all: Teams

    func contains(_ namespace: String) -> Bool { all.names[namespace] ?? "" == name }

    // A team stays the same when namespaces come and go.
    public static func == (one: Team, other: Team) -> Bool { one.name == other.name }

    public func hash(into hasher: inout Hasher) { hasher.combine(name) }
}
