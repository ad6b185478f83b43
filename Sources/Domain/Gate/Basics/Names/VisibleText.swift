import Text

extension String {
    /// Whether it has a letter or a digit. White space, punctuation and invisible characters are no justification.
    var hasVisibleText: Bool {
        unicodeScalars.contains { scalar in
            guard VisibleText.isVisible(scalar) else { return false }
            switch scalar.properties.generalCategory {
            case .uppercaseLetter, .lowercaseLetter, .titlecaseLetter, .modifierLetter, .otherLetter, .decimalNumber,
                .letterNumber, .otherNumber:
                return true
            default: return false
            }
        }
    }

    /// The text for messages. A name with other characters than plain ASCII may look like another name, so its
    /// characters are spelled out.
    var shown: String {
        if unicodeScalars.allSatisfy({ (0x20...0x7E).contains($0.value) }) { return self }
        let spelled = unicodeScalars.map { scalar in
            (0x20...0x7E).contains(scalar.value) ? String(scalar) : "\\u{\(String(scalar.value, radix: 16))}"
        }
        let name = TerminalText.isSafe(self) ? "\(self) " : ""
        return "\(name)(spelled \(spelled.joined()))"
    }
}
