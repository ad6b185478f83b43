import KubeCore

/// A set of keys sorted by name, so that a search for the first match ends early.
///
/// Adding or removing a key takes linear time. Setting a key to its current state is almost free.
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
