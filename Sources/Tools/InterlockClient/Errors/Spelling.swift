/// Finds typing errors in names.
package enum Spelling {
    /// Whether the names are equal, or long and almost equal.
    package static func areAlike(_ name: String, _ other: String) -> Bool {
        let (left, right) = (Array(name.folded), Array(other.folded))
        guard !left.isEmpty, abs(left.count - right.count) <= 2 else { return false }
        return left == right || min(left.count, right.count) > 7 && distance(left, right) <= 2
    }

    /// The most similar of `names`, if it differs by at most two letters and by less than half of them.
    package static func closest(to name: String, among names: [String]) -> String? {
        let letters = Array(name.folded)
        let distances = names.map { (name: $0, distance: distance(letters, Array($0.folded))) }
        guard let closest = distances.min(by: { $0.distance < $1.distance }) else { return nil }
        return closest.distance <= min(2, (letters.count - 1) / 2) ? closest.name : nil
    }

    /// The number of letters to add, remove or change.
    private static func distance(_ left: [Character], _ right: [Character]) -> Int {
        var row = Array(0...right.count)
        for (index, letter) in left.enumerated() {
            var before = row[0]
            row[0] = index + 1
            for (place, other) in right.enumerated() {
                let changed = before + (letter == other ? 0 : 1)
                before = row[place + 1]
                row[place + 1] = min(changed, before + 1, row[place] + 1)
            }
        }
        return row[right.count]
    }
}

extension String {
    /// Only letters and digits, in lower case: `Capacity Type` and `capacity_type` are the same.
    package var folded: String { lowercased().filter { $0.isLetter || $0.isNumber } }
}
