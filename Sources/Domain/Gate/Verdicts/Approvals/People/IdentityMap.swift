import InterlockAPI

/// Determines which names belong to the same person.
///
/// A person can have several users, principals and keys. Two names belong to the same person if a policy's identities
/// list both, if one key signs for both, or if they normalize to the same `UserName`. Additional information can only
/// merge people; it never splits one person into two.
///
/// A shared login is treated as a separate person who could be any of the people who use it. It does not merge those
/// people, because their keys still tell them apart.
struct IdentityMap {
    /// Identifies a person within one `IdentityMap`.
    typealias ID = Int

    private enum Name: Hashable {
        case name(String)
        case key(String)
        /// The `person` field of an identity, which is neither a user nor a principal.
        case label(String)
        case login(SharedLogin)
    }

    private var places: [Name: Int] = [:]
    private var parents: [Int] = []
    private var parsed: Set<Int> = []
    private var labels: [Int: Set<String>] = [:]
    private var logins: [ID: SharedLogin] = [:]
    /// For each shared login, the indices of its names and of the people that those names claim to be.
    private var membersByLogin: [SharedLogin: Set<Int>] = [:]

    init(_ identities: [PersonIdentity]) {
        for identity in identities {
            let person = place(of: .label(identity.person))
            labels[person, default: []].insert(identity.person)
            for name in identity.users + identity.principals { unite(person, self.person(principal: name)) }
        }
    }

    mutating func add(key fingerprint: String, of principal: String) {
        unite(place(of: .key(fingerprint)), person(principal: principal))
    }

    /// The person behind a user of the API server.
    mutating func person(_ name: String) -> ID {
        let own = person(principal: name)
        guard let login = UserName(name).login else { return own }
        let shared = place(of: .login(login))
        logins[shared] = login
        return shared
    }

    /// The person behind a name that an administrator configured, which a caller therefore cannot choose.
    mutating func person(principal name: String) -> ID {
        if let known = places[.name(name)], parsed.contains(known) { return root(known) }
        let own = place(of: .name(name))
        parsed.insert(own)
        switch UserName(name) {
        case .personal(let spelling): unite(own, place(of: .name(spelling)))
        case .shared(let login, let claim):
            let claimed = claim.map { [place(of: .name($0))] } ?? []
            membersByLogin[login, default: []].formUnion([own] + claimed)
        }
        return root(own)
    }

    /// The person with exactly this name. Anyone can write an unverified name, so it is not evidence of who uses a
    /// shared login.
    mutating func person(unproven name: String) -> ID {
        // Two statements are needed: in a single expression, `root` would read the map before `place` has inserted the
        // name.
        let own = place(of: .name(name))
        return root(own)
    }

    /// Nil for a single person.
    func login(of person: ID) -> SharedLogin? { logins[person] }

    /// Whether the two could be the same person, because nothing proves that they are different.
    func mayBeOne(_ left: ID, _ right: ID) -> Bool { !candidates(for: left).isDisjoint(with: candidates(for: right)) }

    /// The `person` that identities name; the first by name where they differ. A shared login has one only if no other
    /// person is known to use it.
    func label(of person: ID) -> String? {
        let candidates = candidates(for: person)
        let found = Set(labels.filter { candidates.contains(root($0.key)) }.values.joined())
        return logins[person] != nil && found.count > 1 ? nil : found.min()
    }

    private func candidates(for person: ID) -> Set<ID> {
        guard let login = logins[person] else { return [root(person)] }
        var known = membersByLogin[login] ?? []
        // A single generated session name shows that callers control whatever follows this prefix.
        if case .sessions(let prefix) = login, !prefix.isEmpty {
            for case (.name(let name), let place) in places where name.hasPrefix(prefix) { known.insert(place) }
        }
        return Set(known.map(root) + [person])
    }

    private mutating func place(of name: Name) -> Int {
        if let place = places[name] { return place }
        parents.append(parents.count)
        places[name] = parents.count - 1
        return parents.count - 1
    }

    private func root(_ place: Int) -> Int {
        var place = place
        while parents[place] != place { place = parents[place] }
        return place
    }

    private mutating func unite(_ left: Int, _ right: Int) {
        let (left, right) = (root(left), root(right))
        parents[max(left, right)] = min(left, right)
    }
}
