import JSON

/// A test of a field against constant texts: `a.b == 'x'`, `a.b in ['x', 'y']`, `a.b.startsWith('x')`.
///
/// Most rules are made of these. The text is tested in its document, without becoming a value. Where the field is no
/// text, is missing or may be unknown, the general node decides. Both have the same value and the same cost.
final class TextTestNode: Node, @unchecked Sendable {
    enum Test: Sendable {
        case equal, unequal, prefix, suffix
        case oneOf
    }

    private let path: PathNode
    private let test: Test
    private let text: String
    /// For `oneOf`.
    private let texts: [String]
    /// What does not depend on the field's value.
    private let cost: UInt64
    private let general: Node

    /// Longer lists are searched by their hashes.
    private static let longestList = 8

    /// Nil unless `subject` is a path, and `constant` is a text, or a short list of texts for `oneOf`.
    init?(_ test: Test, of subject: Node, with constant: Node, otherwise general: Node) {
        guard let path = subject as? PathNode, let constant = constant as? ConstantNode else { return nil }
        let own: UInt64
        switch (test, constant.value) {
        case (.equal, .string(let text)), (.unequal, .string(let text)): (self.text, texts, own) = (text, [], 0)
        case (.prefix, .string(let text)), (.suffix, .string(let text)):
            (self.text, texts, own) = (text, [], tenth(UInt64(text.utf8.count)))
        case (.oneOf, .list(let list)) where list.count <= Self.longestList:
            texts = list.compactMap { if case .string(let text) = $0 { text } else { nil } }
            guard texts.count == list.count else { return nil }
            (text, own) = ("", UInt64(list.count))
        default: return nil
        }
        self.path = path
        self.test = test
        self.general = general
        cost = path.cost + constant.cost + own
    }

    override func evaluate(_ frame: inout Frame) -> Value {
        guard case .value(let json) = path.knownEnd(&frame), case .string(let found) = json.pointee else {
            return general.evaluate(&frame)
        }
        frame.spend(cost)
        switch test {
        case .equal, .unequal:
            frame.spend(tenth(UInt64(min(found.utf8.count, text.utf8.count))))
            return .bool(found.hasSameBytes(as: text) == (test == .equal))
        case .prefix: return frame.isOverLimit ? Frame.costError : .bool(found.startsWithBytes(of: text))
        case .suffix: return frame.isOverLimit ? Frame.costError : .bool(found.endsWithBytes(of: text))
        case .oneOf:
            return .bool(
                texts.withUnsafeBufferPointer { texts in
                    for index in 0..<texts.count where found.hasSameBytes(as: texts[index]) { return true }
                    return false
                })
        }
    }
}
