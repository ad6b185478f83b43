import JSON
import Text

/// Parses the text of a plan, with helpful errors for files that users often confuse with a plan.
enum PlanText {
    /// More than the schema of any provider needs.
    static let maximumDepth = 128

    static func parse(_ bytes: some Collection<UInt8>, limits: PlanLimits) throws(TerraformError) -> JSONValue {
        guard bytes.count <= limits.maximumBytes else {
            throw TerraformError(
                .tooLarge, "the plan has \(bytes.count) bytes, more than the maximum of \(limits.maximumBytes)")
        }
        let text = WrapperOutput.removed(from: try decode(Array(bytes)))
        guard text.contains(where: { $0 != 0x20 && $0 != 0x0A && $0 != 0x09 }) else {
            throw TerraformError(.notJSON, "the plan is empty; run `terraform show -json plan.out`")
        }
        try checkExtent(of: text, limits: limits)
        do throws(JSONError) {
            return try JSONValue(parsing: text, limits: JSONLimits(maximumDepth: maximumDepth))
        } catch {
            throw syntaxError(of: text, error)
        }
    }

    /// Counts values and levels before they take memory.
    private static func checkExtent(of text: [UInt8], limits: PlanLimits) throws(TerraformError) {
        var values = 0
        var depth = 0
        var isInString = false
        var offset = 0
        while offset < text.count {
            switch text[offset] {
            case UInt8(ascii: "\""): isInString.toggle()
            case UInt8(ascii: "\\"): offset += 1
            case _ where isInString: break
            case UInt8(ascii: ","): values += 1
            case UInt8(ascii: "{"), UInt8(ascii: "["):
                values += 1
                depth += 1
            case UInt8(ascii: "}"), UInt8(ascii: "]"): depth -= 1
            default: break
            }
            offset += 1
            guard values <= limits.maximumValues else { throw .tooMany("values", limit: limits.maximumValues) }
            guard depth <= maximumDepth else {
                throw TerraformError(.tooLarge, "the plan nests deeper than \(maximumDepth) levels")
            }
        }
    }

    private static func decode(_ bytes: [UInt8]) throws(TerraformError) -> [UInt8] {
        do throws(TextDecodingError) {
            return try TextDecoder.utf8(bytes)
        } catch {
            switch error.reason {
            case .encoding:
                throw TerraformError(.notJSON, "the plan is neither UTF-8 nor UTF-16; write it in UTF-8")
            case .packed(by: "zip"):
                throw TerraformError(
                    .notJSON, "this is a binary plan; run `terraform show -json` on it and check the output")
            case .packed(let format):
                throw TerraformError(.notJSON, "the plan is compressed with \(format); decompress it first")
            }
        }
    }

    private static func syntaxError(of text: [UInt8], _ error: JSONError) -> TerraformError {
        if isMessageStream(text) {
            return TerraformError(
                .notAPlan,
                """
                this is the output of `terraform plan -json`, which lacks the values; run `terraform plan \
                -out=plan.out` and then `terraform show -json plan.out`
                """)
        }
        let advice = "keep only what `terraform show -json plan.out` prints to standard output, without `2>&1`"
        var line = 1
        var start = 0
        var end = error.column - 1
        while start < text.count, text[start] != UInt8(ascii: "{") || line < error.line,
            let feed = text[start...].firstIndex(of: UInt8(ascii: "\n"))
        {
            start = feed + 1
            line += 1
            if line == error.line { end += start }
        }
        // The text could contain a secret, so the message does not quote it.
        if line > error.line, start < text.count, text[start] == UInt8(ascii: "{"), text.first != UInt8(ascii: "{") {
            return TerraformError(.notJSON, "there is text before the plan, which starts on line \(line); \(advice)")
        }
        if (try? JSONValue(parsing: text[..<end], limits: JSONLimits(maximumDepth: maximumDepth))) != nil {
            return TerraformError(.notJSON, "there is text after the plan, on line \(error.line); \(advice)")
        }
        // The parser quotes only keys, never values.
        return TerraformError(
            .notJSON,
            "the plan is not JSON at line \(error.line), column \(error.column); run `terraform show -json plan.out`")
    }

    /// Whether the first line is a message of `terraform plan -json`.
    private static func isMessageStream(_ text: [UInt8]) -> Bool {
        let line = text.prefix(16 << 10).prefix { $0 != 0x0A }
        guard let message = try? JSONValue(parsing: Array(line), limits: JSONLimits(maximumDepth: 16)) else {
            return false
        }
        return message["@level"] != nil || message["@message"] != nil
    }
}
