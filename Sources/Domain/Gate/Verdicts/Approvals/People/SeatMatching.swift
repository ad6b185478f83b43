/// Assigns people to seats, each person to at most one, so that as many places as possible are taken.
///
/// This is a maximum bipartite matching (Kuhn's algorithm). The number of taken places does not depend on the order of
/// people, but the seat that stays open does. The caller sorts them.
struct SeatMatching {
    private let places: [Int]
    private let people: [[Int]]
    /// For each seat, the people on it.
    private var sitting: [[Int]]

    /// - Parameters:
    ///   - places: how many each seat has.
    ///   - people: for each person, the seats that they may take.
    init(places: [Int], people: [[Int]]) {
        self.places = places
        self.people = people
        sitting = places.map { _ in [] }
        for person in people.indices {
            var tried: Set<Int> = []
            _ = seat(person, &tried)
        }
    }

    /// For each seat, how many of its places are taken.
    var taken: [Int] { sitting.map(\.count) }

    /// Finds a seat for a person, and moves others if that makes room. Recurses at most once per seat.
    private mutating func seat(_ person: Int, _ tried: inout Set<Int>) -> Bool {
        for seat in people[person] where tried.insert(seat).inserted {
            if sitting[seat].count < places[seat] {
                sitting[seat].append(person)
                return true
            }
            for index in sitting[seat].indices where self.seat(sitting[seat][index], &tried) {
                sitting[seat][index] = person
                return true
            }
        }
        return false
    }
}
