import JSON
import KubeCore
import Seeds
import Testing

struct DurationStringTests {
    @Test(
        "text becomes milliseconds and the text with the largest units",
        arguments: [
            ("0s", 0, "0s"), ("90s", 90_000, "1m30s"), ("10m", 600_000, "10m"), ("1h30m", 5_400_000, "1h30m"),
            ("250ms", 250, "250ms"), ("1s500ms", 1_500, "1s500ms"), ("24h", 86_400_000, "24h"), ("1m1m", 120_000, "2m"),
            ("30m1h", 5_400_000, "1h30m"), ("0h0m0s", 0, "0s"), ("999999999h", 3_599_999_996_400_000, "999999999h"),
            ("999999999h999999999h", 3_599_999_996_400_000, "999999999h"),
            ("2d", 172_800_000, "48h"), ("1d12h", 129_600_000, "36h"), ("0d", 0, "0s"),
            ("999999999d", 3_599_999_996_400_000, "999999999h"),
            ("999999999h1ms", 3_599_999_996_400_000, "999999999h"),
        ] as [(String, Int64, String)])
    func parsing(text: String, milliseconds: Int64, written: String) throws {
        let value = try #require(DurationString(parsing: text))
        #expect(value.milliseconds == milliseconds)
        #expect(value.description == written)
    }

    @Test(
        "other texts are rejected: no days after another unit, signs, fractions, spaces or bare numbers",
        arguments: [
            "", "5", "h", "d", "12h1d", "1d1d", "1.5d", "1w", "-5m", "+5m", "1.5h", "1 h", "5M", "5m ", " 5m", "1hm",
            "١h", "1us", "9999999999s",
            "P1D", "\u{0}", String(repeating: "1h", count: 40),
        ])
    func refused(text: String) {
        #expect(DurationString(parsing: text) == nil)
    }

    @Test("text that a Go program also reads has no days")
    func withoutDays() {
        #expect(DurationString(parsingWithoutDays: "1d") == nil)
        #expect(DurationString(parsingWithoutDays: "24h") == .hours(24))
    }

    @Test("too long and negative durations become the ends of the range")
    func range() {
        #expect(DurationString(milliseconds: -1).description == "0s")
        #expect(DurationString(milliseconds: .max).description == "999999999h")
    }

    @Test("any length of time is the same after writing and reading")
    func roundTrip() {
        var generator = SeededGenerator()
        for _ in 0..<2_000 {
            let value = DurationString(
                milliseconds: .random(in: 0...Int64.max, using: &generator)
                    >> Int64.random(in: 11...60, using: &generator))
            #expect(DurationString(parsing: value.description) == value, "seed \(generator.seed): \(value)")
        }
    }

    @Test("a value of another type or form is rejected, with an example")
    func decoding() throws {
        #expect(try DurationString(json: "5m") == .minutes(5))
        #expect(throws: DecodingFailure(field: "", message: "expected a string, found integer")) {
            try DurationString(json: 5)
        }
        #expect(
            throws: DecodingFailure(
                field: "", message: "\"1 day\" is not a duration; use a value such as 30s, 1h30m or 2d")
        ) { try DurationString(json: "1 day") }
    }

    @Test("lengths are ordered by time, not by text")
    func order() throws {
        #expect(DurationString.seconds(90) > .minutes(1) && DurationString.hours(1) > .minutes(59))
        #expect(DurationString.hours(2).duration == .seconds(7_200))
    }
}
