import Foundation
import JSON
import KubeCore
import Testing

@testable import Evidence
@testable import InterlockConsole

@Suite("Activity from a long journal")
struct ActivityJournalTests {
    private static let events = 400

    /// One event each minute until now. The oldest admits a pool, and the one of 200 minutes ago only repeats that.
    /// The task of 120 minutes ago is approved 5 minutes ago.
    private static func entry(age: Int) -> JournalEntry {
        let isPool = [events - 1, 200].contains(age)
        return JournalEntry(
            act: isPool ? "Admitted" : age == 5 ? "Approved" : "Requested", at: PageText.now + .seconds(-60 * age),
            id: "u/\(age)",
            object: JournalObject(
                kind: isPool ? "GPUNodePool" : "AgentTask", namespace: "shop", name: "t\(age == 5 ? 120 : age)",
                uid: "u"),
            details: ["padding": .string(String(repeating: "x", count: 1_000))])
    }

    /// Writes the events in groups of ten, each with a checkpoint; as one file, or as the parts of a bucket.
    private func write(_ file: String, to folder: URL, inParts: Bool) throws {
        var chain = JournalChain(file: file)
        var bytes = chain.append(["number": 1])
        try FileManager.default.createDirectory(
            at: inParts ? folder.appending(path: file) : folder, withIntermediateDirectories: true)
        for age in (0..<Self.events).reversed() {
            let entry = Self.entry(age: age)
            bytes += chain.append(entry)
            guard age.isMultiple(of: 10) else { continue }
            bytes += chain.append([
                "number": .integer(Int64(chain.lines + 1)), "at": .string(entry.at.microTime), "act": "Checkpoint",
                "from": 1, "signature": "",
            ])
            guard age.isMultiple(of: inParts ? 70 : Self.events) else { continue }
            try Data(bytes).write(
                to: folder.appending(path: inParts ? "\(file)/\(9_999 - age).jsonl" : "\(file).jsonl"))
            bytes = []
        }
    }

    @Test(
        "the first page reads only the end, and every page has the rows of the whole journal", arguments: [false, true])
    func pages(inParts: Bool) throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "journal-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: folder) }
        for replica in 1...2 { try write("20200101T000000Z-0000000\(replica)", to: folder, inParts: inParts) }
        func read(_ query: [String: String]) throws -> ActivityLog {
            var log = ActivityLog(at: PageAddress("/activity", query: query), now: PageText.now)
            try log.add(JournalFolder(folder.path)) { _ in true }
            #expect(log.warning == nil)
            return log
        }
        let all = (0..<Self.events).filter { $0 != 200 && $0 != 120 }.map { "t\($0 == 5 ? 120 : $0)" }
        #expect(try read([:]).isPartial)
        #expect(try read([:]).latest[5].steps.map(\.name) == ["Requested", "Approved"])
        for first in [0, 150] {
            let rows = try read(["from": "\(first)"]).latest.map(\.object.name)
            #expect(all.starts(with: rows) && rows.count >= min(first + 51, all.count))
        }
        #expect(try read(["q": "t398"]).latest.map(\.object.name) == ["t398"])
    }
}
