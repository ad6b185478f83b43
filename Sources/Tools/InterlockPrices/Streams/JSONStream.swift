import JSON

/// Walks through JSON that is too large for memory. Only the values that a reader asks for are parsed.
struct JSONStream {
    let input: ListInput

    /// The next byte that is no white space; nil at the end.
    func peek() throws -> UInt8? {
        _ = try input.piece(isKept: false) { bytes, count in
            var index = 0
            while index < count, bytes[index] <= 0x20 { index += 1 }
            return index < count ? index : nil
        }
        return try input.peek()
    }

    /// - Parameter body: gets each key of an object, and must take its value.
    func members(_ body: (String) throws -> Void) throws {
        try sequence(from: "{", to: "}") {
            guard let key = try value().stringValue else { throw unexpected("a key") }
            try expect(":")
            try body(key)
        }
    }

    /// - Parameter body: gets each element of an array.
    func elements(_ body: (JSONValue) throws -> Void) throws {
        try sequence(from: "[", to: "]") { try body(try value()) }
    }

    func value() throws -> JSONValue {
        let bytes = try extent(isKept: true)
        do {
            return try JSONValue(parsing: bytes)
        } catch {
            throw ListFault("is not valid JSON before byte \(input.offset): \(error.message)")
        }
    }

    func skip() throws { _ = try extent(isKept: false) }

    private func sequence(from open: Unicode.Scalar, to close: Unicode.Scalar, _ body: () throws -> Void) throws {
        try expect(open)
        if try take(close) { return }
        repeat { try body() } while try take(",")
        try expect(close)
    }

    private func take(_ sign: Unicode.Scalar) throws -> Bool { try peek() != nil && input.take(UInt8(ascii: sign)) }

    private func expect(_ sign: Unicode.Scalar) throws {
        guard try take(sign) else { throw try peek() == nil ? Self.cut : unexpected("\"\(sign)\"") }
    }

    private func unexpected(_ wanted: String) -> ListFault {
        ListFault("is not in the format of the cloud's price list: expected \(wanted) at byte \(input.offset)")
    }

    private static let cut = ListFault("is truncated; download it again")

    private func extent(isKept: Bool) throws -> [UInt8] {
        _ = try peek()
        var scanner = ValueEnd()
        let piece = try input.piece(isKept: isKept) { scanner.find(in: $0, count: $1) }
        guard piece.isComplete else { throw Self.cut }
        return piece.bytes
    }
}

/// Finds the end of one value by its brackets and quotes.
private struct ValueEnd {
    private var depth: Int = 0
    private var isQuoted: Bool = false
    private var isEscaped: Bool = false

    mutating func find(in bytes: UnsafePointer<UInt8>, count: Int) -> Int? {
        var index = 0
        while index < count {
            let byte = bytes[index]
            index += 1
            if isEscaped {
                isEscaped = false
            } else if byte == 0x22 {
                isQuoted = !isQuoted
                if !isQuoted, depth == 0 { return index }
            } else if isQuoted {
                isEscaped = byte == 0x5C
            } else if byte == 0x7B || byte == 0x5B {
                depth += 1
            } else if byte == 0x7D || byte == 0x5D {
                // A number or a word ends before the bracket of its container.
                if depth == 0 { return index - 1 }
                depth -= 1
                if depth == 0 { return index }
            } else if depth == 0, byte == 0x2C || byte <= 0x20 {
                return index - 1
            }
        }
        return nil
    }
}
