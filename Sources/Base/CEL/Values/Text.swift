extension String {
    /// Whether both strings have the same code points. Swift's own equality treats canonically equivalent strings as
    /// equal.
    @inline(__always)
    func hasSameBytes(as other: String) -> Bool {
        // Short strings are stored in place, so equal ones are identical. Most others differ in length.
        if _isIdentical(to: other) { return true }
        guard utf8.count == other.utf8.count else { return false }
        return withBytes { bytes in other.withBytes { bytes.isEqual(to: $0) } }
    }

    /// Whether it sorts before the other string by code points, which is also the order of the UTF-8 bytes.
    func precedesByBytes(_ other: String) -> Bool {
        withBytes { bytes in other.withBytes { bytes.lexicographicallyPrecedes($0) } }
    }

    func startsWithBytes(of prefix: String) -> Bool {
        withBytes { bytes in
            prefix.withBytes { prefix in
                prefix.count <= bytes.count
                    && UnsafeBufferPointer(rebasing: bytes[..<prefix.count]).isEqual(to: prefix)
            }
        }
    }

    func endsWithBytes(of suffix: String) -> Bool {
        withBytes { bytes in
            suffix.withBytes { suffix in
                suffix.count <= bytes.count
                    && UnsafeBufferPointer(rebasing: bytes[(bytes.count - suffix.count)...]).isEqual(to: suffix)
            }
        }
    }

    func containsBytes(of part: String) -> Bool {
        withBytes { bytes in
            part.withBytes { part in
                guard let first = part.first else { return true }
                guard part.count <= bytes.count else { return false }
                for start in 0...(bytes.count - part.count) where bytes[start] == first {
                    if UnsafeBufferPointer(rebasing: bytes[start..<(start + part.count)]).isEqual(to: part) {
                        return true
                    }
                }
                return false
            }
        }
    }

    /// Calls `body` with the string's UTF-8. Only a string that is not a native Swift string is copied.
    @inline(__always)
    func withBytes<Result>(_ body: (UnsafeBufferPointer<UInt8>) -> Result) -> Result {
        if let result = utf8.withContiguousStorageIfAvailable(body) { return result }
        var copy = self
        return copy.withUTF8(body)
    }
}

extension UnsafeBufferPointer<UInt8> {
    /// Compares the bytes with those of `other`, eight at a time. `other` must be long enough.
    @inline(__always)
    func isEqual(to other: UnsafeBufferPointer<UInt8>) -> Bool {
        guard count == other.count, let left = UnsafeRawPointer(baseAddress),
            let right = UnsafeRawPointer(other.baseAddress)
        else { return count == other.count }
        guard count >= 8 else {
            for position in 0..<count where self[position] != other[position] { return false }
            return true
        }
        var position = 0
        while position &+ 8 < count {
            if left.loadUnaligned(fromByteOffset: position, as: UInt64.self)
                != right.loadUnaligned(fromByteOffset: position, as: UInt64.self)
            {
                return false
            }
            position &+= 8
        }
        // The last eight bytes overlap the previous ones, so that no bytes remain.
        return left.loadUnaligned(fromByteOffset: count &- 8, as: UInt64.self)
            == right.loadUnaligned(fromByteOffset: count &- 8, as: UInt64.self)
    }
}
