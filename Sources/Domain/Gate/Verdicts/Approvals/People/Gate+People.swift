import InterlockAPI

extension Gate {
    /// Whether two API server users could be the same person, such as two sessions of one IAM role.
    public static func mayBeOnePerson(_ left: String, _ right: String, identities: [PersonIdentity] = []) -> Bool {
        var people = IdentityMap(identities)
        let (left, right) = (people.person(left), people.person(right))
        return people.mayBeOne(left, right)
    }
}
