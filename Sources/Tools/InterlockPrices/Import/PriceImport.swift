import DevCluster
import InterlockAPI
import InterlockCheck
import InterlockClient
import JSON
import KubeCore
import Text
import YAML

/// A PriceBook from another source. It has no effect until a user applies it.
package struct PriceImport {
    /// A part of the source that cannot be imported.
    package struct InputError: Hashable, CustomStringConvertible {
        var source: String
        /// From 1; nil if the source has no lines.
        var line: Int?
        var message: String

        package var description: String {
            printable(source) + (line.map { ":\($0)" } ?? "") + ": " + printable(message)
        }
    }

    /// The limits of a PriceBook.
    static let maximumPrices = 4_096
    static let maximumFacts = 1_024

    package var name: String
    var currency: String
    /// As in `prices.csv` or `OpenCost at http://localhost:9003`.
    var source: String
    /// What the PriceBook itself says about its source.
    package var origin: PriceSource?
    var prices: [Price] = []
    var facts: [InstanceTypeFacts] = []
    /// About omitted parts of the source, one sentence each.
    package var notes: [String] = []

    package var hasPrices: Bool { !prices.isEmpty }

    /// `93 prices and 91 instance types from AWS Price List of 2026-07-20 (3 days old).`
    ///
    /// - Parameter now: nil leaves out the age, which would not stay true in a file.
    package func summary(at now: Timestamp?) -> String {
        let sizes = [
            NumberText.count(prices.count, "price"),
            facts.isEmpty ? nil : NumberText.count(facts.count, "instance type"),
        ]
        let dated = PriceSource(name: source, date: origin?.date).text(at: now)
        return "\(sizes.compactMap(\.self).joined(separator: " and ")) from \(dated)."
    }

    /// For `kubectl apply`, with notes for the reader as comments.
    package var text: String {
        let advice = "Review the prices and keep them in version control, because they determine what Interlock admits."
        let comments = [summary(at: nil), advice] + notes
        return comments.map { "# \(printable($0))\n" }.joined() + document.yaml()
    }

    package var priceBook: PriceBook { PriceBook(metadata: ObjectMeta(name: name), spec: spec) }

    private var spec: PriceBookSpec {
        var spec = PriceBookSpec()
        spec.currency = currency
        spec.source = origin
        spec.prices = prices
        spec.instanceTypes = facts
        return spec
    }

    package var document: JSONValue {
        [
            "apiVersion": .string("\(InterlockGroup.name)/\(InterlockGroup.version)"),
            "kind": .string(PriceBook.kind.kind), "metadata": ["name": .string(name)], "spec": spec.json,
        ]
    }

    /// Why the API server would reject the document, by field.
    var schemaErrors: [(field: String, message: String)] {
        (ManifestSet.schemas.readExplaining(document)?.faults ?? []).map { ($0.field, $0.message) }
    }
}

extension Price {
    /// Whether both prices are valid at some time.
    func overlaps(_ other: Price) -> Bool {
        let endsBefore = until.map { end in other.from.map { end <= $0 } ?? false } ?? false
        let startsAfter = other.until.map { end in from.map { end <= $0 } ?? false } ?? false
        return !endsBefore && !startsAfter
    }
}
