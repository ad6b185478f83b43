import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeCore

/// All prices of some PriceBooks.
package struct PriceList {
    private let books: [PriceBook]
    private let now: Timestamp

    package init(_ books: [PriceBook], at now: Timestamp) {
        self.books = books.sorted { $0.metadata.name < $1.metadata.name }
        self.now = now
    }

    package var lines: [String] {
        guard !books.isEmpty else {
            return ["There is no PriceBook; without one, Interlock admits no change that costs money."]
        }
        var table = Table("BOOK", "FOR", "REGION", "CAPACITY", "HOURLY", "CURRENCY", "FROM", "UNTIL", "VALID")
        for book in books {
            for price in book.spec.prices {
                table.add(
                    book.metadata.name, price.instanceType ?? "\(price.gpuClass ?? "") (each GPU)",
                    price.region ?? "any", price.capacityType?.rawValue ?? "any", price.hourly.description,
                    book.spec.currency, price.from?.description ?? "-", price.until?.description ?? "-",
                    validity(of: price))
            }
        }
        let sources = books.compactMap { book in
            book.spec.source.map { printable("PriceBook \(book.metadata.name) is from \($0.text(at: now)).") }
        }
        let old: [String] = books.compactMap { $0.spec.source?.ageWarning(at: now) }
        let warnings: [String] = old.map { "warning: " + printable($0) }
        return table.lines() + (sources.isEmpty ? [] : [""] + sources) + warnings
    }

    package var json: JSONValue {
        .array(
            books.map { book in
                var object: JSONObject = ["book": .string(book.metadata.name), "spec": book.spec.json]
                object["ageInDays"] = book.spec.source?.age(at: now)?.json
                return .object(object)
            })
    }

    private func validity(of price: Price) -> String {
        if let from = price.from, from > now { return "later" }
        if let until = price.until, until <= now { return "expired" }
        return "now"
    }
}
