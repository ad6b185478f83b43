import JSON
import Machines

/// A value of a resource, with a mask of the parts that are known only after apply.
struct Attribute: Sendable, Hashable {
    let value: JSONValue
    /// True if the whole value is unknown; otherwise an object or array for its parts.
    let unknown: JSONValue

    init(_ value: JSONValue, unknown: JSONValue = false) {
        self.value = value
        self.unknown = unknown
    }

    static let missing = Attribute(.null)

    var isUnknown: Bool { unknown.boolValue == true }
    var isSensitive: Bool { value.stringValue == Redaction.marker || isChangedSecret }
    /// Whether the value is sensitive and differs from the one before the plan.
    var isChangedSecret: Bool { value.stringValue == Redaction.changedMarker }
    var isMissing: Bool { value.isNull && !isUnknown }

    /// The member `name`, or `missing`.
    subscript(name: String) -> Attribute {
        if isUnknown || isSensitive { return self }
        return Attribute(value[name] ?? .null, unknown: unknown[name] ?? false)
    }

    /// The elements of the list `name`. A single block counts as a list; a missing one is empty.
    func blocks(_ name: String) -> Provable<[Attribute]> {
        let list = self[name]
        if let reason = list.unknownReason(name) { return .notKnown(reason) }
        switch list.value {
        case .null: break
        case .array(let elements):
            let masks = list.unknown.arrayValue ?? []
            // If whole blocks are unknown, the mask can have more elements than the value.
            return .known(
                (0..<max(elements.count, masks.count)).map { index in
                    Attribute(
                        index < elements.count ? elements[index] : .null,
                        unknown: index < masks.count ? masks[index] : false)
                })
        default: return .known([list])
        }
        if let masks = list.unknown.arrayValue { return .known(masks.map { Attribute(.null, unknown: $0) }) }
        return .known([])
    }

    /// The first block `name`: `missing` if there is none, unknown if the blocks are unknown.
    func block(_ name: String) -> Attribute {
        let list = self[name]
        if list.isUnknown || list.isSensitive { return list }
        guard case .known(let blocks) = blocks(name) else { return .missing }
        return blocks.first ?? .missing
    }

    /// A copy in which values that the configuration leaves to the provider are missing instead of unknown.
    ///
    /// Use it only for names whose default is known.
    func settled(attributes: [String] = [], blocks: [String] = [], by written: WrittenBlock) -> Attribute {
        guard var mask = unknown.objectValue else { return self }
        for name in attributes where written.leaves(name, isBlock: false) && mask[name] == true { mask[name] = false }
        for name in blocks where written.leaves(name, isBlock: true) && mask[name] == true { mask[name] = false }
        return Attribute(value, unknown: .object(mask))
    }

    /// A copy with another, known value for the attribute `name`.
    func replacing(_ name: String, with value: JSONValue) -> Attribute {
        guard var values = self.value.objectValue else { return self }
        values[name] = value
        var mask = unknown
        if mask.objectValue != nil { mask[name] = false }
        return Attribute(.object(values), unknown: mask)
    }

    /// The reason why the value is unknown; nil if it is known. Messages call it `name`.
    func unknownReason(_ name: String) -> String? {
        if isUnknown { return "\(name) is known only after apply" }
        // The two messages differ, so that two unknown values are not equal.
        if isChangedSecret { return "\(name) is sensitive and changes, so Interlock does not read it" }
        if isSensitive { return "\(name) is sensitive, so Interlock does not read it" }
        return nil
    }

    /// The string in the member `name`; nil if it is missing or empty. Numbers are converted.
    func text(_ name: String) -> Provable<String?> {
        let attribute = self[name]
        if let reason = attribute.unknownReason(name) { return .notKnown(reason) }
        switch attribute.value {
        case .null: return .known(nil)
        case .string(let text): return .known(text.isEmpty ? nil : text)
        case .integer(let number): return .known(String(number))
        default: return .notKnown("\(name) is not a string")
        }
    }

    /// The whole number in the member `name`, which can be a string; nil if it is missing.
    func integer(_ name: String) -> Provable<Int?> {
        let attribute = self[name]
        if let reason = attribute.unknownReason(name) { return .notKnown(reason) }
        switch attribute.value {
        case .null: return .known(nil)
        case .string(let text) where text.isEmpty: return .known(nil)
        case .string(let text): return Int(text).map { .known($0) } ?? .notKnown("\(name) is not an integer")
        default:
            guard let number = attribute.value.integerValue.flatMap(Int.init(exactly:)) else {
                return .notKnown("\(name) is not an integer")
            }
            return .known(number)
        }
    }

    /// The Boolean in the member `name`, which can be a string; nil if it is missing.
    func boolean(_ name: String) -> Provable<Bool?> {
        let attribute = self[name]
        if let reason = attribute.unknownReason(name) { return .notKnown(reason) }
        switch attribute.value {
        case .null, .string(""): return .known(nil)
        case .bool(let value): return .known(value)
        case .string("true"), .string("1"): return .known(true)
        case .string("false"), .string("0"): return .known(false)
        default: return .notKnown("\(name) is neither true nor false")
        }
    }

    /// The strings in the list or set `name`; empty if it is missing. Unknown if one element is unknown.
    func texts(_ name: String) -> Provable<[String]> {
        blocks(name).flatMap { elements in
            var texts: [String] = []
            for element in elements {
                if let reason = element.unknownReason("an element of \(name)") { return .notKnown(reason) }
                guard let text = element.value.stringValue else { return .notKnown("\(name) is not a list of strings") }
                texts.append(text)
            }
            return .known(texts)
        }
    }
}
