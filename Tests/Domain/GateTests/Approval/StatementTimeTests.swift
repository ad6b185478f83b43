import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite struct StatementTimeTests {
    private let key = StatementSigner()

    @Test(
        "an approval is valid from five minutes before its time until it expires",
        arguments: [
            ("2026-11-21T11:54:59Z", StatementError.Cause.time), ("2026-11-21T11:55:00Z", nil),
            ("2026-11-21T15:59:59Z", nil), ("2026-11-21T16:00:00Z", .time),
        ])
    func holdsToTimes(_ now: String, _ cause: StatementError.Cause?) throws {
        var value = try SignedValue(PlanStatementTests.statement(), by: key)
        value.now = try #require(Timestamp(parsing: now))
        #expect(value.rejection?.cause == cause)
    }

    @Test(
        "a denial does not expire, and does not depend on clocks",
        arguments: ["2026-11-20T00:00:00Z", "2027-11-21T00:00:00Z"])
    func keepsDenials(_ now: String) throws {
        var value = try SignedValue(PlanStatementTests.statement(answer: .deny), by: key)
        value.now = try #require(Timestamp(parsing: now))
        #expect(value.rejection == nil)
        value.signers = []
        value.allowedSigners = ["* valid-after=\"20261121Z\",valid-before=\"20261122Z\" \(key.publicKey)"]
        #expect(value.rejection == nil)
    }

    @Test(
        "an allowed_signers file's patterns, namespaces and times count",
        arguments: [
            ("alice@example.com KEY", nil), ("*@example.com KEY", nil), ("*,!mallory@* KEY", nil),
            ("bob@example.com KEY", "not as alice@example.com"), ("*@example.com,!alice@* KEY", "not as alice"),
            ("* namespaces=\"git\" KEY", "may not sign in the namespace"), ("* namespaces=\"plan@*\" KEY", nil),
            ("* cert-authority KEY", "is not an allowed signing key"),
            ("* valid-before=\"202611211230Z\" KEY", "not sign after"),
            ("* valid-after=\"202611211230Z\" KEY", "not sign before"), ("* valid-after=\"202611211200Z\" KEY", nil),
            ("", "is not an allowed signing key"),
        ])
    func readsAllowedSigners(_ line: String, _ words: String?) throws {
        var value = try SignedValue(PlanStatementTests.statement(), by: key)
        value.signers = []
        value.allowedSigners = [
            "# another\nbob@example.com ssh-ed25519 AAAA", line.replacing("KEY", with: key.publicKey),
        ]
        #expect((value.rejection == nil) == (words == nil))
        if let words {
            #expect(value.rejection?.description.contains(words) == true, "\(value.rejection?.description ?? "")")
        }
    }
}
