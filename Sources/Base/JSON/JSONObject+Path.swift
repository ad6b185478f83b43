/// Where the members of a path were last found, for searches of the same path in many documents.
///
/// Documents of one kind usually have their members at the same positions. A wrong hint costs one comparison. Hints
/// cover the first eight steps and 255 members.
public struct JSONPathHints: Sendable, Hashable {
    /// Eight bits for each step, the first step's lowest.
    public var bits: UInt64

    public init(bits: UInt64 = 0) { self.bits = bits }

    @inline(__always)
    subscript(depth: Int) -> Int {
        get { depth < 8 ? Int(truncatingIfNeeded: bits >> UInt64(depth &* 8)) & 0xFF : 0 }
        set {
            guard depth < 8, newValue <= 0xFF else { return }
            let shift = UInt64(depth &* 8)
            bits = bits & ~(0xFF << shift) | UInt64(newValue) << shift
        }
    }
}

/// Where a path of members ends in a document.
package enum JSONPathEnd {
    /// The value itself, not a copy. It is valid while the document exists and is not changed.
    case value(UnsafePointer<JSONValue>)
    /// Only the last member is missing.
    case absent
    /// An earlier member is missing, or is not an object.
    case unreachable
}

extension JSONObject {
    /// The value at the end of a path of members; nil if one is missing or is not an object.
    public func value(at path: [String], hints: inout JSONPathHints) -> JSONValue? {
        withExtendedLifetime(self) {
            guard case .value(let value) = end(of: path, hints: &hints) else { return nil }
            return value.pointee
        }
    }

    /// Whether the last member of a path exists; nil if an earlier one is missing.
    public func hasValue(at path: [String], hints: inout JSONPathHints) -> Bool? {
        switch end(of: path, hints: &hints) {
        case .value: true
        case .absent: false
        case .unreachable: nil
        }
    }

    /// Follows a path. Nothing is copied or retained, because this object owns all values until the end.
    package func end(of path: [String], hints: inout JSONPathHints) -> JSONPathEnd {
        path.withUnsafeBufferPointer { path in
            var members = members.withUnsafeBufferPointer { $0 }
            var outer: UnsafePointer<JSONValue>?
            for depth in 0..<path.count {
                var position = hints[depth]
                if position >= members.count || !members[position].key._isIdentical(to: path[depth]) {
                    guard let found = search(path[depth], at: position, in: members, of: outer) else {
                        return depth &+ 1 == path.count ? .absent : .unreachable
                    }
                    position = found
                    hints[depth] = found
                }
                guard let first = members.baseAddress, let value = (first + position).pointer(to: \.value) else {
                    break
                }
                if depth &+ 1 == path.count { return .value(value) }
                guard case .object(let object) = value.pointee else { break }
                members = object.members.withUnsafeBufferPointer { $0 }
                outer = value
            }
            return .unreachable
        }
    }

    /// The position of a key that is long, or is not at its hint.
    ///
    /// - Parameter outer: the object that has these members; nil for this one.
    @inline(never)
    private func search(
        _ key: String, at hint: Int, in members: UnsafeBufferPointer<Slot>, of outer: UnsafePointer<JSONValue>?
    ) -> Int? {
        if hint < members.count, JSONKey.areSame(members[hint].key, key) { return hint }
        guard members.count <= Self.indexThreshold else {
            return (outer?.pointee.objectValue ?? self).position(of: key)
        }
        let length = key.utf8.count
        for position in 0..<members.count where members[position].key.utf8.count == length {
            if JSONKey.areSame(members[position].key, key) { return position }
        }
        return nil
    }
}
