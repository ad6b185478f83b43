/// Finds the most expensive combination of nodes that fits a size. This is an unbounded knapsack problem.
enum DearestMix {
    struct Offer {
        /// What one node takes of the size, from 1 to `mostGPUsPerNode`.
        var size: Int
        var price: Int64
    }

    static let mostGPUsPerNode: Int = 64

    /// The number of nodes by the index of their offer. The work does not grow with `size`.
    static func nodes(of offers: [Offer], within size: Int) -> [Int: Int] {
        var dearest: [Int: Int] = [:]
        for (index, offer) in offers.enumerated() where offer.size <= size {
            if dearest[offer.size].map({ offers[$0].price < offer.price }) ?? true { dearest[offer.size] = index }
        }
        let choices = dearest.values.sorted()
        func isCheaperPerUnit(_ one: Int, _ other: Int) -> Bool {
            Int128(offers[one].price) * Int128(offers[other].size) < Int128(offers[other].price)
                * Int128(offers[one].size)
        }
        guard let best = choices.max(by: isCheaperPerUnit), let largest = dearest.keys.max() else { return [:] }
        // Among any `step` nodes of other types, some subset has a multiple of `step` GPUs and can be replaced by the
        // best offer. A most expensive mix therefore exists with fewer than `step` other nodes, and the best offer
        // fills the rest.
        let step = offers[best].size
        let bulk = max(0, size - (step - 1) * largest) / step
        let rest = size - bulk * step
        var table = [(cost: Int128, last: Int?)](repeating: (0, nil), count: rest + 1)
        for room in table.indices {
            for index in choices where offers[index].size <= room {
                let cost = table[room - offers[index].size].cost + Int128(offers[index].price)
                if table[room].last == nil || cost > table[room].cost { table[room] = (cost, index) }
            }
        }
        var nodes: [Int: Int] = bulk > 0 ? [best: bulk] : [:]
        var room = rest
        while let index = table[room].last {
            nodes[index, default: 0] += 1
            room -= offers[index].size
        }
        return nodes
    }
}
