/// Finds the quoted texts, comments and variables of a query. Prometheus checks the rest.
struct QueryTemplateScanner {
    private typealias Problem = QueryTemplate.Problem

    private let bytes: [UInt8]
    private var position = 0
    private var found: [QueryTemplate.Part] = []
    private var text: [UInt8] = []
    /// The last two bytes outside of texts and comments, without white space: they show what a text is used for.
    private var before: (UInt8, UInt8) = (0, 0)

    init(_ query: String) {
        bytes = Array(query.utf8)
    }

    mutating func parts() throws(QueryTemplate.Problem) -> [QueryTemplate.Part] {
        while position < bytes.count {
            let byte = bytes[position]
            switch byte {
            case UInt8(ascii: "\""), UInt8(ascii: "'"): try quoted(byte)
            case UInt8(ascii: "`"): try raw()
            case UInt8(ascii: "#"): while position < bytes.count, bytes[position] != UInt8(ascii: "\n") { take() }
            case UInt8(ascii: "$"): try bare()
            default:
                if !Self.isSpace(byte) { before = (before.1, byte) }
                take()
            }
        }
        flush()
        return found
    }

    private mutating func take() {
        text.append(bytes[position])
        position += 1
    }

    private mutating func flush() {
        if !text.isEmpty { found.append(.text(text)) }
        text = []
    }

    private mutating func put(_ variable: QueryTemplate.Variable, _ place: QueryTemplate.Place) {
        flush()
        found.append(.variable(variable, place))
        position += 1 + variable.rawValue.utf8.count
    }

    /// The variable at a dollar sign; nil if there is none with that name.
    private var variable: QueryTemplate.Variable? {
        let name = bytes[(position + 1)...].prefix(while: Self.isNamePart)
        return QueryTemplate.Variable(rawValue: String(decoding: name, as: UTF8.self))
    }

    private mutating func bare() throws(QueryTemplate.Problem) {
        guard let variable else {
            let names = QueryTemplate.Variable.allCases.map { "$\($0.rawValue)" }.joined(separator: ", ")
            throw Problem(description: "the query has a $ that begins none of \(names); correct the name")
        }
        guard variable == .window else {
            throw Problem(
                description:
                    "$\(variable.rawValue) is outside of quotes; write it in a label matcher, as in {\(variable == .nodes ? "Hostname=~\"$nodes\"" : "label=\"$\(variable.rawValue)\"")}"
            )
        }
        put(.window, .bare)
        before = (0, 0)
    }

    private mutating func quoted(_ quote: UInt8) throws(QueryTemplate.Problem) {
        let operation = before
        before = (0, 0)
        take()
        while position < bytes.count, bytes[position] != quote {
            if bytes[position] == UInt8(ascii: "\\") {
                take()
                if position < bytes.count { take() }
            } else if bytes[position] == UInt8(ascii: "$"), let variable {
                put(variable, try Self.place(of: variable, after: operation, quote))
            } else {
                take()
            }
        }
        guard position < bytes.count else { throw Problem(description: "a quoted string in the query is not closed") }
        take()
    }

    private mutating func raw() throws(QueryTemplate.Problem) {
        before = (0, 0)
        take()
        while position < bytes.count, bytes[position] != UInt8(ascii: "`") {
            if bytes[position] == UInt8(ascii: "$"), let variable {
                throw Problem(
                    description:
                        "$\(variable.rawValue) is between back quotes, where it cannot be escaped; use double quotes"
                )
            }
            take()
        }
        guard position < bytes.count else { throw Problem(description: "a quoted string in the query is not closed") }
        take()
    }

    private static func place(
        of variable: QueryTemplate.Variable, after operation: (UInt8, UInt8), _ quote: UInt8
    ) throws(QueryTemplate.Problem) -> QueryTemplate.Place {
        let (first, second) = operation
        if second == UInt8(ascii: "~"), first == UInt8(ascii: "=") || first == UInt8(ascii: "!") {
            return .pattern(quote: quote)
        }
        guard second == UInt8(ascii: "="), first != UInt8(ascii: "=") else {
            throw Problem(
                description:
                    "$\(variable.rawValue) is in a string that is not a label matcher; it is only safe after =, !=, =~ and !~"
            )
        }
        guard variable != .nodes else {
            throw Problem(description: "$nodes is any of several names; write =~ or !~ before it")
        }
        return .text(quote: quote)
    }

    private static func isSpace(_ byte: UInt8) -> Bool { byte == 0x20 || (0x09...0x0d).contains(byte) }

    static func isNamePart(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "_"):
            true
        default: false
        }
    }
}
