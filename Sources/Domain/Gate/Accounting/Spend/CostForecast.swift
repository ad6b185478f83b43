import InterlockAPI
import KubeCore

/// What something costs per hour from now on, with the prices that are known for later dates.
struct CostForecast: Sendable, Hashable {
    struct Piece: Sendable, Hashable {
        var from: Timestamp
        var hourly: HourlyCost
    }

    /// In order. The first also counts before its date, for nodes that ran already.
    private(set) var pieces: [Piece]

    /// - Parameter dates: when each cost begins.
    init(_ costs: [HourlyCost], from dates: [Timestamp]) {
        pieces = zip(dates, costs).map { Piece(from: $0, hourly: $1) }
    }

    var now: HourlyCost { pieces.first?.hourly ?? .nothing }

    var isNothing: Bool { pieces.allSatisfy(\.hourly.isNothing) }

    mutating func add(_ other: CostForecast, times sign: Int128 = 1) {
        if pieces.isEmpty, sign == 1 {
            pieces = other.pieces
            return
        }
        if pieces.isEmpty { pieces = other.pieces.map { Piece(from: $0.from, hourly: .nothing) } }
        for (index, piece) in other.pieces.enumerated() where pieces.indices.contains(index) {
            pieces[index].hourly.add(piece.hourly, times: sign)
        }
    }

    /// The sum between two instants.
    func amount(from start: Timestamp, until end: Timestamp, at now: Timestamp) -> Balance {
        pieces.indices.reduce(.zero) { sum, index in
            let from = index == 0 ? start : max(start, pieces[index].from)
            let until = pieces.indices.contains(index + 1) ? min(end, pieces[index + 1].from) : end
            return from < until ? sum + pieces[index].hourly.amount(from: from, until: until, at: now) : sum
        }
    }
}
