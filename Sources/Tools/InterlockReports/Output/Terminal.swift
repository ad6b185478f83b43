import Glibc
import Text

/// An output for users. It has colours, progress and wrapped lines only on a terminal.
///
/// It escapes every line itself, so a user's text cannot add a line or control the terminal even if a caller forgets
/// `printable`.
package struct Terminal: Sendable {
    package enum Style: String, Sendable {
        case bold = "1"
        case dim = "2"
        case reversed = "7"
        case red = "31"
        case green = "32"
        case yellow = "33"
        case blue = "34"
        case cyan = "36"
    }

    let isColoured: Bool
    package let isInteractive: Bool
    /// The number of columns; nil in a pipe, whose reader wants whole lines.
    package let width: Int?
    private let sink: @Sendable (String) -> Void

    init(isColoured: Bool, isInteractive: Bool, width: Int? = nil, sink: @escaping @Sendable (String) -> Void) {
        self.isColoured = isColoured
        self.isInteractive = isInteractive
        self.width = width
        self.sink = sink
    }

    package static func standardOutput(environment: [String: String]) -> Terminal { Terminal(1, environment) }

    /// For messages, if standard output has a document.
    package static func standardError(environment: [String: String]) -> Terminal { Terminal(2, environment) }

    private init(_ descriptor: Int32, _ environment: [String: String]) {
        let isInteractive = isatty(descriptor) == 1
        let isPlain = environment["NO_COLOR"].map { !$0.isEmpty } ?? false || environment["TERM"] == "dumb"
        let width: Int? = Self.width(of: descriptor)
        self.init(isColoured: isInteractive && !isPlain, isInteractive: isInteractive, width: width) { text in
            Terminal.write(text, to: descriptor)
        }
    }

    private static func width(of descriptor: Int32) -> Int? {
        var size = winsize()
        return ioctl(descriptor, UInt(TIOCGWINSZ), &size) == 0 && size.ws_col > 0 ? Int(size.ws_col) : nil
    }

    private static func text(of lines: [String], width: Int?) -> String {
        (width.map { lines.flatMap(LineWrap(width: $0).lines) } ?? lines).joined(separator: "\n") + "\n"
    }

    /// Removes `--no-color`, and sets NO_COLOR instead: every command then has the flag, and so have programs that it starts.
    package static func withoutColourFlag(_ arguments: [String]) -> [String] {
        let end = arguments.firstIndex(of: "--") ?? arguments.endIndex
        guard arguments[..<end].contains("--no-color") else { return arguments }
        setenv("NO_COLOR", "1", 1)
        return arguments[..<end].filter { $0 != "--no-color" } + arguments[end...]
    }

    package func line(_ text: String = "") {
        lines([text])
    }

    package func lines(_ lines: [String]) {
        if !lines.isEmpty { sink(Self.text(of: lines.map(escaped), width: width)) }
    }

    /// Writes the JSON or YAML of `DocumentText`, which has the escapes of its own format.
    package func document(_ text: String) {
        sink(text + "\n")
    }

    /// Replaces the current line. Does nothing without a terminal.
    package func progress(_ text: String) {
        guard isInteractive else { return }
        sink("\r\u{1B}[2K" + escaped(text))
    }

    /// Clears the terminal first.
    package func redraw(_ lines: [String]) {
        sink("\u{1B}[H\u{1B}[2J" + lines.map(escaped).joined(separator: "\n") + "\n")
    }

    package func clearProgress() {
        guard isInteractive else { return }
        sink("\r\u{1B}[2K")
    }

    package func styled(_ text: String, _ styles: Style...) -> String {
        guard isColoured, !styles.isEmpty else { return text }
        return "\u{1B}[\(styles.map(\.rawValue).joined(separator: ";"))m\(text)\u{1B}[0m"
    }

    /// One line in which only the sequences of `styled` remain active.
    private func escaped(_ text: String) -> String {
        guard isColoured else { return TerminalText.line(text) }
        let parts = text.unicodeScalars.split(separator: "\u{1B}", omittingEmptySubsequences: false)
        return parts.enumerated().map { index, part in
            (index == 0 ? "" : Self.beginsWithStyle(part) ? "\u{1B}" : VisibleText.mark(for: "\u{1B}"))
                + TerminalText.line(Substring(part))
        }.joined()
    }

    private static func beginsWithStyle(_ text: Substring.UnicodeScalarView) -> Bool {
        guard text.first == "[", let end = text.firstIndex(of: "m") else { return false }
        return Substring(text[..<end].dropFirst()).split(separator: ";")
            .allSatisfy { $0 == "0" || Style(rawValue: String($0)) != nil }
    }

    /// Writes a question to standard error, and leaves the cursor after it.
    package static func prompt(_ text: String) {
        write(TerminalText.lines(text).joined(separator: "\n"), to: 2)
    }

    /// Writes an error message. Parts of it may come from other users, so it is made safe for the terminal.
    package static func writeError(_ text: String) {
        write(Self.text(of: TerminalText.lines(text, limit: 20_000), width: width(of: 2)), to: 2)
    }

    private static func write(_ text: String, to descriptor: Int32) {
        var text = text
        text.withUTF8 { bytes in
            var rest = UnsafeRawBufferPointer(bytes)
            while let base = rest.baseAddress, !rest.isEmpty {
                let count = Glibc.write(descriptor, base, rest.count)
                // The reader may have closed the pipe, as `head` does.
                if count <= 0 { return }
                rest = UnsafeRawBufferPointer(rebasing: rest.dropFirst(count))
            }
        }
    }
}
