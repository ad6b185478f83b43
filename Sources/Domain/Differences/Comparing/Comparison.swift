import Gate
import JSON

/// Two versions of a value, laid over each other.
struct Comparison {
    typealias Mark = ChangeDifference.Line.Mark

    /// One version of a value that has no members and no elements.
    struct Value: Equatable {
        /// Nil if there are only words about it.
        var json: JSONValue?
        var remark: String?
        /// Of a value of which only the beginning is known. Two of those can differ in nothing else.
        var digest: String?
    }

    struct Member {
        var key: String
        var value: Comparison
    }

    enum Content {
        case leaf(before: Value?, after: Value?)
        /// A key is there twice if its value changes its form.
        case members([Member])
        case items([Comparison])
        /// Words instead of an element.
        case note(String)
    }

    /// An object or a list that both versions have is `same`, whatever changes in it.
    var mark: Mark
    var content: Content
    /// Follows its first line.
    var remark: String?
    var isDefault: Bool = false

    static func leaf(_ before: Value?, _ after: Value?) -> Comparison {
        let mark: Mark = before == nil ? .added : after == nil ? .removed : before == after ? .same : .changed
        return Comparison(mark: mark, content: .leaf(before: before, after: after))
    }

    /// What says which object this is and what it runs comes first.
    static func object(_ members: [Member], _ mark: Mark) -> Comparison {
        let first = ["name", "key", "image", "command", "args"]
        let ranked = members.map { (rank: first.firstIndex(of: $0.key) ?? first.count, member: $0) }
        let sorted = ranked.sorted {
            $0.rank != $1.rank ? $0.rank < $1.rank : $0.member.key.utf8.lexicographicallyPrecedes($1.member.key.utf8)
        }
        return Comparison(mark: mark, content: .members(sorted.map(\.member)))
    }

    /// A value that has this mark throughout.
    static func whole(_ json: JSONValue, _ mark: Mark) -> Comparison {
        switch json {
        case .object(let members) where !members.isEmpty:
            object(members.map { Member(key: $0.key, value: whole($0.value, mark)) }, mark)
        case .array(let elements) where !elements.isEmpty:
            Comparison(mark: mark, content: .items(elements.map { whole($0, mark) }))
        default: leaf(mark == .added ? nil : Value(json: json), mark == .removed ? nil : Value(json: json))
        }
    }

    /// One comparison; or the removed value and the added one, if they have different forms.
    static func of(_ before: JSONValue?, _ after: JSONValue?) -> [Comparison] {
        var comparer = Comparer()
        return comparer.compare(before, after)
    }
}

private struct Comparer {
    private var aligner: Aligner = Aligner()

    mutating func compare(_ before: JSONValue?, _ after: JSONValue?) -> [Comparison] {
        switch (before, after) {
        case (.object(let old)?, .object(let new)?) where !old.isEmpty && !new.isEmpty:
            var members: [Comparison.Member] = []
            for key in old.keys + new.keys.filter({ old[$0] == nil }) {
                members += compare(old[key], new[key]).map { Comparison.Member(key: key, value: $0) }
            }
            return [.object(members, .same)]
        case (.array(let old)?, .array(let new)?) where !old.isEmpty && !new.isEmpty:
            let items = NamedLists(before: old, after: new).map { compare($0) } ?? compare(elements: old, new)
            return [Comparison(mark: .same, content: .items(items))]
        case (let old?, let new?) where old.isLeaf && new.isLeaf:
            return [.leaf(Comparison.Value(json: old), Comparison.Value(json: new))]
        default:
            return [before.map { .whole($0, .removed) }, after.map { .whole($0, .added) }].compactMap(\.self)
        }
    }

    private mutating func compare(_ lists: NamedLists) -> [Comparison] {
        let (old, new) = (lists.before, lists.after)
        func alone(_ element: JSONObject.Member, _ mark: Comparison.Mark, other: JSONObject) -> Comparison {
            var item = Comparison.whole(element.value, mark)
            item.remark = other[element.key].map { $0 == element.value ? "moved" : "moved and changed" }
            return item
        }
        var items: [Comparison] = []
        for run in aligner.runs(from: old.keys.map { Array($0.utf8) }, to: new.keys.map { Array($0.utf8) }) {
            if run.isSame {
                for (left, right) in zip(run.before, run.after) { items += compare(old[left].value, new[right].value) }
            } else {
                items += run.before.map { alone(old[$0], .removed, other: new) }
                items += run.after.map { alone(new[$0], .added, other: old) }
            }
        }
        return items
    }

    private mutating func compare(elements old: [JSONValue], _ new: [JSONValue]) -> [Comparison] {
        // One element on each side is the usual case, and needs no canonical form of all that is below it.
        if old.count == 1, new.count == 1 { return compare(old[0], new[0]) }
        var items: [Comparison] = []
        for run in aligner.runs(from: old.map { $0.canonicalBytes() }, to: new.map { $0.canonicalBytes() }) {
            for (left, right) in zip(run.before, run.after) { items += compare(old[left], new[right]) }
            items += run.before.dropFirst(run.after.count).map { .whole(old[$0], .removed) }
            items += run.after.dropFirst(run.before.count).map { .whole(new[$0], .added) }
        }
        return items
    }
}

extension JSONValue {
    /// Whether YAML has it without lines of its own.
    var isLeaf: Bool { objectValue?.isEmpty ?? arrayValue?.isEmpty ?? true }
}
