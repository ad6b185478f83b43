import JSON
import Testing

@testable import InterlockScan

@Suite("What a scan prints")
struct ScanOutputTests {
    private typealias Fixture = ScanFixture

    @Test("the table leads with the answer, and ends with the next step")
    func answer() throws {
        let lines = Fixture.lines(of: try Fixture.scan(Fixture.training))
        #expect(
            Array(lines.prefix(3)) == [
                "16 GPUs on 2 nodes cost 160.00 EUR per hour (116,800 per month).",
                "The limits allow 320.00 EUR per hour (233,600 per month).",
                "6 GPUs are unallocated: 60.00 EUR per hour (43,800 per month).",
            ])
        #expect(lines.contains("Prices: from --book, PriceBook ours (no source or date named)."))
        #expect(lines.last?.contains("interlock init") == true)
    }

    @Test("long names and large numbers fit 100 columns")
    func width() throws {
        let name = String(repeating: "long-name-", count: 6)
        let labels = ["karpenter.sh/nodepool": name]
        let scan = try Fixture.scan([
            Fixture.nodePool(name, types: ["p5.48xlarge"], limits: ["nvidia.com/gpu": 100_000]),
            Fixture.node("a", "p5.48xlarge", labels: labels),
            Fixture.node("b", "Standard_ND96isr_H100_v5", labels: labels),
            Fixture.pod("one", in: name, on: "a", ["nvidia.com/gpu": 1]),
        ])
        #expect(Fixture.lines(of: scan).filter { $0.count > 100 } == [])
    }

    @Test("names stay text on the terminal and on the page")
    func escaping() throws {
        let name = "<script>\"\u{1B}[2J\u{202E}"
        let scan = try Fixture.scan([
            Fixture.node("a", name, labels: ["karpenter.sh/nodepool": name], capacity: ["nvidia.com/gpu": 1]),
            Fixture.pod("one", in: name, on: "a", ["nvidia.com/gpu": 1]),
        ])
        let page = ScanPage(scan).text
        for text in [Fixture.lines(of: scan).joined(), page] {
            #expect(!text.unicodeScalars.contains { $0 == "\u{1B}" || $0 == "\u{202E}" })
        }
        #expect(!page.contains("<script") && page.contains("&lt;script&gt;"))
    }

    @Test("the page has charts, loads nothing, and keeps its style sheet as it is written")
    func page() throws {
        let page = ScanPage(try Fixture.scan(Fixture.training)).text
        #expect(page.contains(#"<rect class="free" x="62.5%" width="37.5%""#))
        #expect(!page.contains("http://") && !page.contains("https://") && !page.contains(" src="))
        #expect(page.contains(ScanStyle.sheet))
    }

    @Test("JSON has null for what is not known")
    func json() throws {
        let whole = ScanDocument.json(try Fixture.scan(Fixture.training))
        #expect(whole["hourly"] == ["amount": "160", "atLeast": "160"])
        let blind = ScanDocument.json(
            try Fixture.scan(Fixture.training) { ($0.nodes, $0.pods, $0.roles) = (nil, nil, nil) })
        for key in ["gpus", "unrequested", "namespaces", "serviceAccounts"] { #expect(blind[key] == .null) }
        #expect(blind[path: "hourly", "amount"] == .null && blind["groups"]?[0]?["nodes"] == .null)
    }
}
