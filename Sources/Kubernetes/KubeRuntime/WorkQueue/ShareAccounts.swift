/// The shares that keys of a queue belong to, each stored once. A key holds only the place of its share.
struct ShareAccounts: Sendable {
    struct Account: Sendable {
        let share: WorkShare
        /// One for each key of the share, and one for each that it has in work.
        var references: Int = 0
        var working: Int = 0
        private var normal: SlotList = SlotList()
        private var low: SlotList = SlotList()

        init(_ share: WorkShare) { self.share = share }

        var depth: Int { normal.count + low.count }

        /// The ready keys of one priority.
        subscript(priority: WorkPriority) -> SlotList {
            get { priority == .normal ? normal : low }
            set { if priority == .normal { normal = newValue } else { low = newValue } }
        }
    }

    /// The place of keys for which nobody named a share. It is never freed, so nothing is counted for it.
    static var common: Int32 { 0 }

    private var accounts: [Account] = [Account(WorkShare())]
    private var places: [WorkShare: Int32] = [WorkShare(): common]
    private var freePlaces: [Int32] = []

    /// The shares that take memory, besides the common one.
    var count: Int { places.count - 1 }

    /// Only for places that `retain` returned; other indexes trap.
    subscript(place: Int32) -> Account {
        _read { yield accounts[Int(place)] }
        _modify { yield &accounts[Int(place)] }
    }

    mutating func retain(_ share: WorkShare) -> Int32 {
        let place = places[share] ?? open(share)
        retain(place)
        return place
    }

    mutating func retain(_ place: Int32) {
        if place != Self.common { self[place].references += 1 }
    }

    mutating func release(_ place: Int32) {
        guard place != Self.common else { return }
        self[place].references -= 1
        guard self[place].references == 0 else { return }
        places[self[place].share] = nil
        freePlaces.append(place)
    }

    private mutating func open(_ share: WorkShare) -> Int32 {
        let place = freePlaces.popLast() ?? Int32(truncatingIfNeeded: accounts.count)
        if place == accounts.count { accounts.append(Account(share)) } else { self[place] = Account(share) }
        places[share] = place
        return place
    }
}
