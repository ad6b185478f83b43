import JSON
import YAML

/// Changes values in a YAML or JSON file, and keeps all its other bytes.
///
/// Each edit takes the first of the `YAMLEdits` that parses to exactly the wanted documents. A value that an alias shares
/// has no such edit.
struct YAMLEditor {
    private(set) var text: EncodedText
    private(set) var file: ManifestFile

    init(_ source: SourceText) throws(CheckFinding) {
        try self.init(EncodedText(source.storedBytes), name: source.name)
    }

    private init(_ text: EncodedText, name: String) throws(CheckFinding) {
        self.text = text
        file = try ManifestFile(SourceText(name: name, bytes: text.utf8))
    }

    var values: [JSONValue] { file.documents.map(\.value) }

    /// Returns false if the text cannot express the change. It may then have a part of it.
    mutating func set(_ new: JSONValue, at pointer: JSONPointer = JSONPointer(), inDocument index: Int) -> Bool {
        guard let old = file.documents[index].value[pointer] else {
            return perform(.add(pointer, new), inDocument: index) { $0.insertions(of: new, at: pointer) }
        }
        if old == new { return true }
        // Additions come first, because a mapping or list in block style cannot be empty in between.
        if let old = old.objectValue, let new = new.objectValue, !old.isEmpty, !new.isEmpty {
            return new.allSatisfy { set($0.value, at: pointer.appending($0.key), inDocument: index) }
                && old.keys.allSatisfy { new[$0] != nil || remove(at: pointer.appending($0), inDocument: index) }
        }
        if let old = old.arrayValue, let new = new.arrayValue, !old.isEmpty, !new.isEmpty {
            return set(elements: new, replacing: old, at: pointer, inDocument: index)
        }
        return perform(.replace(pointer, new), inDocument: index) { $0.replacements(by: new, at: pointer) }
    }

    private mutating func set(
        elements new: [JSONValue], replacing old: [JSONValue], at pointer: JSONPointer, inDocument index: Int
    ) -> Bool {
        let key: String? = ListKey.key(of: pointer.tokens.last ?? "", in: [old, new])
        func identities(_ list: [JSONValue]) -> [JSONValue?] { key.map { key in list.map { $0[key] } } ?? list }
        var (removed, inserted): (Set<Int>, Set<Int>) = ([], [])
        for change in identities(new).difference(from: identities(old)) where key != nil || old.count != new.count {
            switch change {
            case .remove(let offset, _, _): removed.insert(offset)
            case .insert(let offset, _, _): inserted.insert(offset)
            }
        }
        // `place` counts the elements of the text, which still has the removed ones.
        var (place, passed, obsolete): (Int, Int, [Int]) = (0, 0, [])
        func passRemoved() {
            while removed.contains(passed) {
                obsolete.append(place)
                (place, passed) = (place + 1, passed + 1)
            }
        }
        for (offset, element) in new.enumerated() {
            passRemoved()
            let target: JSONPointer = pointer.appending(place)
            let isDone: Bool =
                inserted.contains(offset)
                ? perform(.add(target, element), inDocument: index) { $0.insertions(of: element, at: target) }
                : set(element, at: target, inDocument: index)
            guard isDone else { return false }
            (place, passed) = (place + 1, passed + (inserted.contains(offset) ? 0 : 1))
        }
        passRemoved()
        return obsolete.reversed().allSatisfy { remove(at: pointer.appending($0), inDocument: index) }
    }

    private mutating func remove(at pointer: JSONPointer, inDocument index: Int) -> Bool {
        perform(.remove(pointer), inDocument: index) { $0.removals(at: pointer) }
    }

    private mutating func perform(
        _ operation: JSONPatch.Operation, inDocument index: Int, by edits: (YAMLEdits) -> [YAMLEdits.Edit]
    ) -> Bool {
        var wanted: [JSONValue] = values
        do { wanted[index] = try JSONPatch([operation]).apply(to: wanted[index]) } catch { return false }
        for edit in edits(YAMLEdits(layout: YAMLLayout(text: text.scalars), document: file.documents[index])) {
            let edited: EncodedText = edit.parts.reduce(text) { $0.replacing($1.range, with: $1.text) }
            // A candidate with the wrong end is often no YAML at all.
            guard let next = try? YAMLEditor(edited, name: file.source.name),
                next.values == wanted
            else { continue }
            self = next
            return true
        }
        return false
    }
}
