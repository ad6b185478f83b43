import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import InterlockScan

@Suite("Old prices")
struct PriceAgeTests {
    @Test("scan and init warn when a table is more than 180 days old", arguments: [(180, false), (181, true)])
    func warning(days: Int, warns: Bool) throws {
        let books: [PriceBook] = try ScanFixture.scan(ScanFixture.training, hasBook: false).prices.books
        let day: String = try #require(books.first?.spec.source?.date)
        let time: Timestamp = try #require(Timestamp(parsing: day + "T00:00:00Z")) + .seconds(days * 86_400)
        let scan = try ScanFixture.scan(ScanFixture.training, hasBook: false, at: time)
        #expect(scan.problems.map(\.kind) == (warns ? [.oldPrices] : []) && scan.hourly.isWhole)
        let starter = try Starter(scan, in: StarterCluster(), settings: StarterSettings(namespace: "ml"))
        let report: JSONValue = StarterReport(starter, in: StarterFolder("guard"), staleFiles: []).json
        #expect(report["warnings"]?.text().contains("out of date") == warns)
    }
}
