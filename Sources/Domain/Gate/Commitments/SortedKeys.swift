import KubeCore

/// A set of keys in the order of their names, so that the search for the first one ends early.
///
/// A key that comes or goes costs time in proportion to all; one that stays as it is, almost none.
struct SortedKeys: Sendable {
    private(set) var keys: [ObjectKey] = []

    mutating func set(_ key: ObjectKey, isMember: Bool) {
        var (low, high) = (0, keys.count)
        while low < high {
            let middle = (low + high) / 2
            if keys[middle] < key { low = middle + 1 } else { high = middle }
        }
        let wasMember = low < keys.count && keys[low] == key
        if isMember, !wasMember { keys.insert(key, at: low) }
        if wasMember, !isMember { keys.remove(at: low) }
    }
}
