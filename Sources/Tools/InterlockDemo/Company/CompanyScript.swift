import DevCluster
import FoundationEssentials
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import YAML

/// The steps of all files of a company, in their order.
struct CompanyScript: Sendable {
    struct Entry: Sendable {
        let step: CompanyStep
        /// Nil for at once.
        let time: Timestamp?
        /// For errors.
        let place: String
    }

    static let folder = "examples/company"

    private(set) var entries: [Entry] = []

    /// - Parameter folder: nil for the company that this program carries.
    init(folder: String?, present: Timestamp) throws {
        for (path, text) in try Self.files(in: folder) {
            let documents = try YAMLParser.documents(in: Self.dated(text, present: present), source: path)
            // A plain object is short for a step that creates it.
            let steps = documents.flatMap { $0.value.arrayValue ?? [["create": $0.value]] }
            for (index, json) in steps.enumerated() {
                let place = printable("\(path), step \(index + 1)")
                do throws(DecodingFailure) {
                    let step = try Self.step(json)
                    entries.append(Entry(step: step, time: try step.time(before: present), place: place))
                } catch {
                    throw ClientError(.invalid, "\(place): \(printable(error.description))")
                }
            }
        }
    }

    var start: Timestamp? { entries.lazy.compactMap(\.time).first }

    var accounts: [Account] {
        var people: [String: [String]] = [:]
        for entry in entries { people.merge(entry.step.people) { $1 } }
        for account in Account.standard { people[account.name] = nil }
        return Account.standard
            + people.sorted { $0.key < $1.key }.map { Account(name: $0, user: User(name: $0, groups: $1)) }
    }

    private static func step(_ json: JSONValue) throws(DecodingFailure) -> CompanyStep {
        let known = CompanyStep.fields.map(\.name)
        for (name, _) in json.objectValue ?? [:] where !known.contains(name) {
            throw DecodingFailure(field: name, message: "a step has only \(known.joined(separator: ", "))")
        }
        return try CompanyStep(json: json)
    }

    /// Replaces `$(day +3)` by the beginning of that day.
    private static func dated(_ text: String, present: Timestamp) -> String {
        text.replacing(/\$\(day \+(\d{1,3})\)/) { present.midnight(in: Int($0.1) ?? 0).description }
    }

    private static func files(in folder: String?) throws -> [(path: String, text: String)] {
        guard let folder else { return EmbeddedFiles.all.filter { $0.path.hasPrefix(Self.folder + "/") } }
        let names: [String]
        do {
            names = try FileManager.default.contentsOfDirectory(atPath: folder).filter { $0.hasSuffix(".yaml") }
        } catch {
            throw ClientError(.invalid, "\(printable(folder)) cannot be read: \(systemReason(of: error))")
        }
        guard !names.isEmpty else {
            throw ClientError(.invalid, "\(printable(folder)) has no YAML files; start from a copy of \(Self.folder)")
        }
        return try names.sorted().map { ("\(folder)/\($0)", try UserFile.text(of: "\(folder)/\($0)")) }
    }
}
