import Foundation
import KubeCore
import Testing
import TimeZones

@testable import Gate

@Suite("Time zones from the system's files")
struct SystemTimeZonesTests {
    /// A zone that is one hour ahead until second 1000, then two, and follows `rule` from second 2000 on.
    private static func file(rule: String) -> [UInt8] {
        func number(_ value: Int, _ size: Int = 4) -> [UInt8] {
            (0..<size).reversed().map { UInt8(truncatingIfNeeded: value >> (8 * $0)) }
        }
        func header(changes: Int, types: Int) -> [UInt8] {
            let counts: [UInt8] = [0, 0, 0, changes, types, 1].flatMap { number($0) }
            return [Array("TZif2".utf8), [UInt8](repeating: 0, count: 15), counts].flatMap(\.self)
        }
        let parts: [[UInt8]] = [
            header(changes: 0, types: 1), number(0), [0, 0, 0], header(changes: 2, types: 2), number(1_000, 8),
            number(2_000, 8), [1, 0], number(3_600), [0, 0], number(7_200), [1, 0], [0], Array("\n\(rule)\n".utf8),
        ]
        return parts.flatMap(\.self)
    }

    @Test("zones come from the folder, no name leaves it, and what is missing or damaged is named")
    func folder() throws {
        let root = FileManager.default.temporaryDirectory.appending(path: "zones-\(UUID())")
        defer { try? FileManager.default.removeItem(at: root) }
        try FileManager.default.createDirectory(at: root.appending(path: "in/Moon"), withIntermediateDirectories: true)
        let bytes = Self.file(rule: "AAA-1")
        try Data(bytes).write(to: root.appending(path: "in/Moon/Base"))
        try Data(bytes).write(to: root.appending(path: "Outside"))
        try Data(bytes.dropLast()).write(to: root.appending(path: "in/Moon/Cut"))
        let zones = SystemTimeZones(folder: root.path + "/in")
        let zone = try #require(zones.zone(named: "Moon/Base"))
        #expect([999, 1_000, 1_999, 2_000].map { zone.offset(at: $0) } == [3_600, 7_200, 7_200, 3_600])
        for name in [
            "../Outside", "Moon/../../Outside", root.path + "/Outside", "Moon//Base", "Moon/Base\0", "Moon/Cut",
        ] {
            #expect(zones.zone(named: name) == nil, "\(name)")
        }
        #expect(zones.problem(withZone: "Moon/Cut").contains("is not a usable time zone file"))
        #expect(zones.problem(withZone: "Asia/Tokyo").hasSuffix("install the tzdata package, or set TZDIR"))
        #expect(zones.zone(named: "UTC") != nil)
    }

    @Test(
        "after the last listed change, clocks change at the second that the rule names",
        arguments: [
            ("CET-1CEST,M3.5.0,M10.5.0/3", "2050-03-27T01:00:00Z", 60, 120),
            ("CET-1CEST,M3.5.0,M10.5.0/3", "2050-10-30T01:00:00Z", 120, 60),
            ("<+1030>-10:30<+11>-11,M10.1.0,M4.1.0", "2027-04-03T15:00:00Z", 660, 630),
            ("<-02>2<-01>,M3.5.0/-1,M10.5.0/0", "2027-03-28T01:00:00Z", -120, -60),
            ("AAA0BBB,J60/0,300", "2028-03-01T00:00:00Z", 0, 60), ("AAA0BBB,59/0,300", "2028-02-29T00:00:00Z", 0, 60),
            ("EST5EDT,0/0,J365/25", "2028-01-01T05:00:00Z", -240, -240),
        ])
    func rules(rule: String, time: String, before: Int, after: Int) throws {
        let zone = try #require(ZoneFile(Self.file(rule: rule)))
        let second = try #require(Timestamp(parsing: time)).microseconds / 1_000_000
        #expect([second - 1, second].map { Int(zone.offset(at: $0)) / 60 } == [before, after])
    }

    @Test("a file that is cut is refused, and no damaged byte gives an impossible offset")
    func damaged() {
        let bytes = Self.file(rule: "CET-1CEST,M3.5.0,M10.5.0/3")
        for index in bytes.indices {
            #expect(ZoneFile(Array(bytes[..<index])) == nil)
            for byte: UInt8 in [0, 0x39, 0x7F, 0xFF] {
                var changed = bytes
                changed[index] = byte
                #expect(abs(ZoneFile(changed)?.offset(at: 1_800_000_000) ?? 0) < 26 * 3_600)
            }
        }
    }
}
