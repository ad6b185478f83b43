import InterlockAPI
import JSON
import KubeCore

extension VerdictRecordStatus {
    /// Adds later writes. Their number stays within its limit, and `fitWrites` limits their size.
    mutating func addWrites(of later: VerdictRecordStatus) {
        writesDroppedUntil = [writesDroppedUntil, later.writesDroppedUntil].compactMap(\.self).max()
        for write in later.writes.reversed() {
            writes.insert(write, at: writes.firstIndex { $0.at <= write.at } ?? writes.endIndex)
        }
        while writes.count > Self.maximumWrites { dropWrite(weighing: writes.map { _ in 1 }) }
    }

    /// Drops writes until the rest can be stored, and returns their size in bytes.
    mutating func fitWrites() -> Int {
        var sizes: [Int] = writes.map { $0.json.bytes().count }
        while sizes.reduce(0, +) > Self.maximumWriteBytes { sizes.remove(at: dropWrite(weighing: sizes)) }
        return sizes.reduce(0, +)
    }

    /// - Parameter observations: by the IDs of their writes.
    package mutating func update(_ observations: [String: WriteObservation]) {
        for index in writes.indices {
            if let observation = observations[writes[index].id] { writes[index].observation = observation }
        }
    }

    private struct Family: Hashable {
        let user: String
        let kind: TargetKind
        let operation: String
        let hasRegressed: Bool
    }

    /// A flood of harmless writes must not displace the one that broke something.
    @discardableResult
    private mutating func dropWrite(weighing weights: [Int]) -> Int {
        let families: [Family] = writes.map {
            Family(
                user: $0.user, kind: $0.kind, operation: $0.operation,
                hasRegressed: $0.observation?.result == .regressed)
        }
        let index: Int = Self.oldest(ofHeaviest: families, weighing: weights)
        let time: Timestamp = writes.remove(at: index).at
        writesDroppedUntil = max(time, writesDroppedUntil ?? time)
        return index
    }
}
