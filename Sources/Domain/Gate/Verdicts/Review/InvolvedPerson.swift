import InterlockAPI

/// A person who takes part in a change, and so cannot approve it where duties are separate.
public struct InvolvedPerson: Sendable, Hashable {
    public enum Part: Sendable, Hashable {
        /// On call for the agent that requests the change.
        case owner(agent: String)
        /// May act as the requesting agent, or as an agent that the change edits.
        case user(agent: String)
        /// Edited the change before its last editor.
        case editor
    }

    /// A user or a principal.
    public var name: String
    public var part: Part

    public init(name: String, part: Part) {
        self.name = name
        self.part = part
    }
}

extension InvolvedPerson {
    /// All people who take part in a request, without the requester.
    static func all(in request: ChangeRequest, _ changes: [DecodedChange]) -> [InvolvedPerson] {
        var people: [InvolvedPerson] = []
        if let agent = request.agent {
            people += agent.owners.map { InvolvedPerson(name: $0, part: .owner(agent: agent.name)) }
            people += (agent.users ?? []).map { InvolvedPerson(name: $0, part: .user(agent: agent.name)) }
        }
        for change in changes {
            guard case .agent(let before, let after) = change.content else { continue }
            let users = (before?.users ?? []) + (after?.users ?? [])
            people += users.map { InvolvedPerson(name: $0, part: .user(agent: change.change.target)) }
        }
        var seen: Set<InvolvedPerson> = []
        return people.filter { !$0.name.isEmpty && seen.insert($0).inserted }
    }

    /// For people, after the name: `is on call for agent devops`.
    var description: String {
        switch part {
        case .owner(let agent): "is on call for agent \(agent)"
        case .user(let agent): "acts as agent \(agent)"
        case .editor: "also edited the change"
        }
    }
}
