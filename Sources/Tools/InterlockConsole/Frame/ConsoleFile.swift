import CConsoleFiles
import Cryptography
import HTTPServer
import Text

/// The style, the script and the icon of all pages.
struct ConsoleFile: Sendable {
    static let style: ConsoleFile = ConsoleFile(
        path: "/console.css", type: "text/css", text: String(cString: il_console_style()))
    static let script: ConsoleFile = ConsoleFile(
        path: "/console.js", type: "text/javascript", text: String(cString: il_console_script()))
    static let icon: ConsoleFile = ConsoleFile(
        path: "/icon.svg", type: "image/svg+xml", text: String(cString: il_console_icon()))

    private let path: String
    private let type: String
    private let bytes: [UInt8]
    /// It changes with the content, so that no browser keeps an old script after an upgrade.
    let address: String

    private init(path: String, type: String, text: String) {
        self.path = path
        self.type = type
        bytes = Array(text.utf8)
        address = "\(path)?v=\(Hexadecimal.text(Digest.sha256(bytes)).prefix(10))"
    }

    /// Nil if no file has this path.
    static func response(to path: String) -> HTTPServer.Response? {
        guard let file = [style, script, icon].first(where: { $0.path == path }) else { return nil }
        return HTTPServer.Response(
            status: 200,
            headers: [
                "Content-Type": .init("\(file.type); charset=utf-8"), "Cache-Control": "max-age=3600",
                "X-Content-Type-Options": "nosniff",
            ],
            body: .bytes(file.bytes))
    }
}
