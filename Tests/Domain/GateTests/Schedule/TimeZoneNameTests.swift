import Gate
import InterlockAPI
import Testing

@Suite("Names of time zones")
struct TimeZoneNameTests {
    @Test(
        "a name that is no time zone is rejected with what to write",
        arguments: [
            (
                "EST",
                "\"EST\" does not define when clocks change; use a location, such as America/New_York"
            ),
            (
                "MESZ",
                "\"MESZ\" does not define when clocks change; use a location, such as Europe/Berlin"
            ),
            ("GMT", "use UTC instead of \"GMT\""), ("utc", "use UTC instead of \"utc\""),
            ("asia/tokyo", "use Asia/Tokyo instead of \"asia/tokyo\""),
            ("Asia/Tokyo ", "use Asia/Tokyo instead of \"Asia/Tokyo \""),
            ("+02:00", "\"+02:00\" is not an IANA time zone, such as Europe/Berlin or UTC"),
        ])
    func refused(name: String, message: String) {
        var window = FreezeTests.nights
        window.timeZone = name
        let policy = Fixture.policy { $0.freeze = [window] }
        #expect(policy.problems.map(\.description) == ["spec.freeze[0].timeZone: \(message)"])
    }
}
