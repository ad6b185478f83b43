/// Finds what two sequences have in common, within a budget of work.
///
/// The shortest edit takes quadratic time at worst, and agents choose the input. So long sequences are first cut at elements
/// that each has once. A part that is still too long counts as replaced as a whole, which is coarse but true.
struct Aligner {
    /// Elements that correspond, or that replace each other. One of the ranges of a replacement can be empty.
    struct Run: Equatable {
        var isSame: Bool
        var before: Range<Int>
        var after: Range<Int>
    }

    private typealias Pair = (before: Int, after: Int)

    /// The most elements, of both sides together, for which the shortest edit is searched.
    private static let longestExact = 600
    /// Each search takes the square of its length from this.
    private var budget: Int = 4_000_000

    /// The runs cover both sequences, in order.
    mutating func runs<Element: Hashable>(from before: [Element], to after: [Element]) -> [Run] {
        var numbers: [Element: Int] = [:]
        func number(_ element: Element) -> Int {
            if let known = numbers[element] { return known }
            let next = numbers.count
            numbers[element] = next
            return next
        }
        let (old, new) = (before.map(number), after.map(number))
        var runs: [Run] = []
        var next: Pair = (0, 0)
        func replace(upTo pair: Pair) {
            guard pair != next else { return }
            runs.append(Run(isSame: false, before: next.before..<pair.before, after: next.after..<pair.after))
        }
        for pair in pairs(old[...], new[...], cuts: 3) {
            replace(upTo: pair)
            let start = runs.last?.isSame == true ? runs.popLast() : nil
            next = (pair.before + 1, pair.after + 1)
            runs.append(
                Run(
                    isSame: true, before: (start?.before.lowerBound ?? pair.before)..<next.before,
                    after: (start?.after.lowerBound ?? pair.after)..<next.after))
        }
        replace(upTo: (old.count, new.count))
        return runs
    }

    /// - Parameter cuts: how often parts may be cut again. Each round reads all elements once.
    private mutating func pairs(_ old: ArraySlice<Int>, _ new: ArraySlice<Int>, cuts: Int) -> [Pair] {
        let head = zip(old, new).prefix { $0 == $1 }.count
        let tail = zip(old.dropFirst(head).reversed(), new.dropFirst(head).reversed()).prefix { $0 == $1 }.count
        let (left, right) = (old.dropFirst(head).dropLast(tail), new.dropFirst(head).dropLast(tail))
        var pairs: [Pair] = (0..<head).map { (old.startIndex + $0, new.startIndex + $0) }
        let length = left.count + right.count
        if left.isEmpty || right.isEmpty {
            // Only additions, or only removals.
        } else if length <= Self.longestExact, length * length <= budget {
            budget -= length * length
            pairs += Self.shortestEdit(left, right)
        } else if cuts > 0, case let anchors = Self.anchors(left, right), !anchors.isEmpty {
            var next: Pair = (left.startIndex, right.startIndex)
            for anchor in anchors {
                if anchor.before > next.before, anchor.after > next.after {
                    pairs += self.pairs(
                        left[next.before..<anchor.before], right[next.after..<anchor.after], cuts: cuts - 1)
                }
                pairs.append(anchor)
                next = (anchor.before + 1, anchor.after + 1)
            }
            pairs += self.pairs(left[next.before...], right[next.after...], cuts: cuts - 1)
        }
        return pairs + (0..<tail).map { (old.endIndex - tail + $0, new.endIndex - tail + $0) }
    }

    private static func shortestEdit(_ old: ArraySlice<Int>, _ new: ArraySlice<Int>) -> [Pair] {
        var removed: Set<Int> = []
        var inserted: Set<Int> = []
        for step in Array(new).difference(from: Array(old)) {
            switch step {
            case .remove(let offset, _, _): removed.insert(old.startIndex + offset)
            case .insert(let offset, _, _): inserted.insert(new.startIndex + offset)
            }
        }
        return zip(old.indices.filter { !removed.contains($0) }, new.indices.filter { !inserted.contains($0) })
            .map { ($0, $1) }
    }

    /// The longest chain of elements that each side has once, in the same order.
    private static func anchors(_ old: ArraySlice<Int>, _ new: ArraySlice<Int>) -> [Pair] {
        func places(_ elements: ArraySlice<Int>) -> [Int: Int] {
            Dictionary(zip(elements, elements.indices)) { _, _ in -1 }
        }
        let (inOld, inNew) = (places(old), places(new))
        let unique: [Pair] = old.indices.compactMap { index in
            guard inOld[old[index]] == index, let other = inNew[old[index]], other >= 0 else { return nil }
            return (index, other)
        }
        // The ends of the best chains of each length, and what comes before each element in its chain.
        var ends: [Int] = []
        var previous: [Int?] = []
        for (index, pair) in unique.enumerated() {
            var (low, high) = (0, ends.count)
            while low < high {
                let middle = (low + high) / 2
                if unique[ends[middle]].after < pair.after { low = middle + 1 } else { high = middle }
            }
            previous.append(low > 0 ? ends[low - 1] : nil)
            if low == ends.count { ends.append(index) } else { ends[low] = index }
        }
        guard let last = ends.last else { return [] }
        return sequence(first: last) { previous[$0] }.map { unique[$0] }.reversed()
    }
}
