import InterlockAPI
import JSON
import Machines

/// AWS's Price List: EC2's offer file as JSON or CSV, and the output of `aws pricing get-products`.
struct AWSListFormat: CloudListFormat {
    static let title = "AWS Price List"
    static let advice = "the offer file of AmazonEC2 as JSON or CSV, or the output of aws pricing get-products"
    static let itemsKey = "PriceList"
    static let nextPageKey = "NextToken"

    /// The machines with accelerators of an offer file, by SKU. Their terms follow later in the file.
    private var machines: [String: Machine] = [:]
    private var hasProducts: Bool = false

    private struct Machine {
        let type: String
        let region: String?

        /// A product has at most these values. Older lists lack some of the attributes.
        static let plain: [(attribute: String, value: String)] = [
            ("preInstalledSw", "NA"), ("capacitystatus", "Used"), ("marketoption", "OnDemand"),
            ("licenseModel", "No License required"), ("operation", "RunInstances"), ("locationType", "AWS Region"),
        ]

        /// Nil unless it is a machine with accelerators and plain Linux, on shared hardware in a region.
        init?(_ attribute: (String) -> String?) {
            guard attribute("operatingSystem") == "Linux", attribute("tenancy") == "Shared",
                Self.plain.allSatisfy({ (attribute($0.attribute) ?? $0.value) == $0.value }),
                let type = attribute("instanceType"), type.utf8.count <= 63
            else { return nil }
            let hasGPUs = (attribute("gpu").flatMap { Double($0) } ?? 0) > 0
            guard hasGPUs || NodeKind(instanceType: type)?.isProven == true else { return nil }
            self.type = type
            region = attribute("regionCode").flatMap { FoundPrices.isName($0) ? $0 : nil }
        }

        init?(product: JSONValue) {
            guard let attributes = product["attributes"] else { return nil }
            self.init { attributes[$0]?.stringValue }
        }
    }

    func read(item: JSONValue, into found: inout FoundPrices) throws -> Bool {
        var item = item
        // The API writes each product as a text with JSON in it.
        if let text = item.stringValue {
            guard let inner = try? JSONValue(parsing: text) else { return false }
            item = inner
        }
        guard let product = item["product"] else { return false }
        try Self.require(service: item["serviceCode"]?.stringValue)
        guard let machine = Machine(product: product) else { return true }
        found.published(at: item["publicationDate"]?.stringValue)
        try Self.add(terms: item[path: "terms", "OnDemand"] ?? .null, of: machine, to: &found)
        return true
    }

    mutating func read(member key: String, from json: JSONStream, into found: inout FoundPrices) throws -> Bool {
        switch key {
        case "offerCode": try Self.require(service: try json.value().stringValue)
        case "publicationDate": found.published(at: try json.value().stringValue)
        case "products":
            (machines, hasProducts) = ([:], true)
            try json.members { sku in
                guard let machine = Machine(product: try json.value()), FoundPrices.isName(sku) else { return }
                guard machines.count < FoundPrices.maximumCount else { throw FoundPrices.tooMany }
                machines[sku] = machine
            }
            return true
        case "terms" where hasProducts:
            try json.members { kind in
                guard kind == "OnDemand" else { return try json.skip() }
                try json.members { sku in
                    guard let machine = machines[sku] else { return try json.skip() }
                    try Self.add(terms: try json.value(), of: machine, to: &found)
                }
            }
        default: try json.skip()
        }
        return false
    }

    private static func add(terms: JSONValue, of machine: Machine, to found: inout FoundPrices) throws {
        let rates = (terms.objectValue ?? [:]).flatMap { $0.value["priceDimensions"]?.objectValue?.map(\.value) ?? [] }
        for rate in rates {
            let price = rate["pricePerUnit"]?.objectValue?.first
            try add(price?.value.stringValue, in: price?.key, per: rate["unit"]?.stringValue, of: machine, to: &found)
        }
    }

    private static func add(
        _ amount: String?, in currency: String?, per unit: String?, of machine: Machine, to found: inout FoundPrices
    ) throws {
        let isHourly = ["hrs", "hours"].contains(unit?.lowercased())
        let price = isHourly ? amount.flatMap { Double($0) }.flatMap(Money.init(roundingUp:)) : nil
        try found.add(price, in: currency, for: .machine(machine.type), region: machine.region)
    }

    private static func require(service: String?) throws {
        guard let service, service != "AmazonEC2" else { return }
        throw ListFault("has prices for \(service.prefix(64)); provide the price list for AmazonEC2")
    }

    // MARK: CSV

    /// Returns whether the file has this format: some lines about the list, and then a table.
    static func read(_ csv: CSVStream, into found: inout FoundPrices) throws -> Bool {
        guard let columns = try columns(of: csv, into: &found) else { return false }
        let needed = ["TermType", "Unit", "PricePerUnit", "Currency", "Instance Type", "Tenancy", "Operating System"]
        if let missing = (needed + ["Region Code"]).first(where: { columns[key(of: $0)] == nil }) {
            throw ListFault("has no column \(missing); provide \(advice)")
        }
        // The columns have the names of the attributes, with other capitals and signs.
        var indices: [String: Int?] = [:]
        while let row = try csv.next() {
            func cell(_ name: String) -> String? {
                let index = indices[name] ?? columns[key(of: name)]
                indices[name] = .some(index)
                return index.map { row[$0] }.flatMap { $0.isEmpty ? nil : $0 }
            }
            guard cell("termType") == "OnDemand", let machine = Machine(cell) else { continue }
            try add(cell("pricePerUnit"), in: cell("currency"), per: cell("unit"), of: machine, to: &found)
        }
        return true
    }

    private static func columns(of csv: CSVStream, into found: inout FoundPrices) throws -> [String: Int]? {
        for _ in 0..<16 {
            guard let row = try csv.next() else { break }
            switch row[0] {
            case "Publication Date": found.published(at: row[1])
            case "OfferCode": try require(service: row[1])
            case "SKU": return Dictionary((0..<row.count).map { (key(of: row[$0]), $0) }) { first, _ in first }
            default: continue
            }
        }
        return nil
    }

    private static func key(of name: String) -> String { name.lowercased().filter(\.isLetter) }
}
