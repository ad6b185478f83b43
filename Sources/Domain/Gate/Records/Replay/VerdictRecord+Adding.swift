import InterlockAPI
import JSON
import KubeCore

extension VerdictRecordStatus {
    /// Adds later verdicts. The number of groups stays within its limit, and `fit` limits their size.
    package mutating func add(_ later: VerdictRecordStatus) {
        if !later.counts.isEmpty { counts = counts.adding(later.counts) }
        droppedUntil = [droppedUntil, later.droppedUntil].compactMap(\.self).max()
        for var group in later.groups.reversed() {
            if let index = groups.firstIndex(where: { $0.id == group.id }) {
                group.continue(groups.remove(at: index))
            }
            groups.insert(group, at: 0)
        }
        while groups.count > Self.maximumGroups { dropGroup(weighing: groups.map { _ in 1 }) }
        addWrites(of: later)
    }

    /// Drops groups and writes until the rest can be stored, and returns their size in bytes.
    @discardableResult
    package mutating func fit() -> Int {
        var sizes: [Int] = groups.map { $0.json.bytes().count }
        while sizes.reduce(0, +) > Self.maximumBytes { sizes.remove(at: dropGroup(weighing: sizes)) }
        return sizes.reduce(0, +) + fitWrites()
    }

    /// The verdicts from this time on. The counts include its whole day.
    package func since(_ time: Timestamp) -> VerdictRecordStatus {
        var rest: VerdictRecordStatus = self
        let first: String = WriteStatistics.day(of: time)
        rest.counts.removeAll { $0.day < first }
        for index in groups.indices { rest.groups[index].occurrences.removeAll { $0.at < time } }
        rest.groups.removeAll(where: \.occurrences.isEmpty)
        rest.droppedUntil = droppedUntil.flatMap { $0 < time ? nil : $0 }
        rest.writes.removeAll { $0.at < time }
        rest.writesDroppedUntil = writesDroppedUntil.flatMap { $0 < time ? nil : $0 }
        return rest
    }

    /// The index of the oldest entry of the family that takes the most room, so that a flood displaces only its own kind.
    ///
    /// - Parameter members: the family of each entry, the latest first.
    static func oldest<Family: Hashable>(ofHeaviest members: [Family], weighing weights: [Int]) -> Int {
        var families: [Family: (weight: Int, oldest: Int)] = [:]
        for (index, family) in members.enumerated() {
            families[family] = ((families[family]?.weight ?? 0) + weights[index], index)
        }
        return families.values.max { $0 < $1 }?.oldest ?? 0
    }

    @discardableResult
    private mutating func dropGroup(weighing weights: [Int]) -> Int {
        let index: Int = Self.oldest(ofHeaviest: groups.map(VerdictGroup.Family.init), weighing: weights)
        let time: Timestamp = groups.remove(at: index).lastAt
        droppedUntil = max(time, droppedUntil ?? time)
        return index
    }
}

extension VerdictGroup {
    fileprivate struct Family: Hashable {
        let user: String?
        let outcome: WriteOutcome
        let kind: TargetKind?
        let actions: [AllowedAction]?

        init(_ group: VerdictGroup) {
            user = group.user
            outcome = group.outcome
            kind = group.changes.first?.kind
            actions = group.changes.first?.actions
        }
    }

    package var count: Int { occurrences.reduce(0) { $0 + $1.count } }
    package var lastAt: Timestamp { occurrences.last?.at ?? Timestamp(seconds: 0) }
    /// Whether the verdict is other than a pass, even if it was only audited.
    package var isStopped: Bool { outcome != .allowed && outcome != .approved }
    /// Whether the change went through.
    package var hasPassed: Bool { isAudited || !isStopped }

    /// The kind of the objects that its occurrences name.
    package var kindName: String { source == .task ? AgentTask.kind.kind : changes.first?.kind.name ?? "" }

    /// Only the repeats that satisfy a condition. Jobs and pods with different names share a group, whose texts name the latest.
    package func narrowed(to isIncluded: (VerdictOccurrence) -> Bool) -> VerdictGroup {
        var part: VerdictGroup = self
        part.occurrences = occurrences.filter(isIncluded)
        guard source == .write, changes.count == 1, let name = part.occurrences.last?.name else { return part }
        part.summary = summary.replacing("\(kindName) \(changes[0].name)", with: "\(kindName) \(name)")
        part.changes[0].name = name
        return part
    }

    fileprivate mutating func `continue`(_ earlier: VerdictGroup) {
        // A plan that is stopped gets its verdict again at each reconcile. Only an edit can pass twice with one digest.
        let known: Set<String> = hasPassed && source == .edit ? [] : Set(earlier.occurrences.compactMap(\.plan))
        let new: [VerdictOccurrence] = occurrences.filter { !($0.plan.map(known.contains) ?? false) }
        occurrences = (earlier.occurrences + new).sorted { $0.at < $1.at }
        while occurrences.count > Self.maximumOccurrences {
            let second: Int =
                occurrences.indices.dropFirst().first {
                    occurrences[$0].at.second / 86_400 == occurrences[$0 - 1].at.second / 86_400
                } ?? 1
            var merged = VerdictOccurrence()
            merged.at = occurrences[second].at
            merged.count = occurrences[second - 1].count + occurrences[second].count
            occurrences.replaceSubrange((second - 1)...second, with: [merged])
        }
    }
}
