import Synchronization
import Testing

@testable import InterlockReports

@Suite("Long lines on a terminal")
struct LineWrapTests {
    private static let prose: String = "there is no GuardPolicy, so no bound or budget applies to any change"

    private func shown(_ line: String, width: Int? = 50) -> [String] {
        let output: Mutex<String> = Mutex("")
        Terminal(isColoured: true, isInteractive: true, width: width) { text in output.withLock { $0 += text } }.line(
            line)
        return output.withLock { $0 }.split(separator: "\n").map(String.init)
    }

    @Test("prose wraps between words, but not in a pipe")
    func words() {
        #expect(shown(Self.prose) == ["there is no GuardPolicy, so no bound or budget", "  applies to any change"])
        #expect(shown(Self.prose, width: nil) == [Self.prose])
    }

    @Test("the last column wraps below itself, and colors take no room")
    func column() {
        let label: String = "\u{1B}[33m!\u{1B}[0m policies  "
        #expect(
            shown(label + Self.prose) == [
                label + "there is no GuardPolicy, so no bound", "            or budget applies to any change",
            ])
    }

    @Test(
        "what users copy stays on one line",
        arguments: [
            #"interlock approve triple-h100 -n checkout-prod -m "yes, it is  needed. Go on" --yes"#,
            "kubectl apply -k . --context production-eu-west-1 --server-side",
            "sha256:" + String(repeating: "a", count: 64),
        ])
    func copied(text: String) {
        let lines: [String] = shown("\(Self.prose): \(text); \(Self.prose)")
        #expect(lines.filter { $0.count > 50 }.map { $0.contains(text) } == [true], "\(lines)")
    }

    @Test(
        "quoted source lines and wide tables are left alone",
        arguments: ["   12 | message: \(prose)", "checkout-prod  triple-h100  High  \(prose)"])
    func whole(line: String) {
        #expect(shown(line) == [line])
    }
}
