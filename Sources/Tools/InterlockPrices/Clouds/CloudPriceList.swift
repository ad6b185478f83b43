import FoundationEssentials
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Machines
import Text

/// Reads files in a cloud's own format. A file with a fault gives an error, and what was read before the fault counts.
package struct CloudPriceList {
    private let cloud: Cloud
    private let now: Timestamp
    private var format: any CloudListFormat
    private var found: FoundPrices = FoundPrices()
    private var errors: [PriceImport.InputError] = []
    /// When the oldest file was written, for lists without a date.
    private var written: Timestamp
    private var pages: (hasAny: Bool, hasLast: Bool) = (false, false)

    package init(of cloud: Cloud, at now: Timestamp) {
        self.cloud = cloud
        self.now = now
        format = Self.format(of: cloud, at: now)
        written = now
    }

    private static func format(of cloud: Cloud, at now: Timestamp) -> any CloudListFormat {
        switch cloud {
        case .aws: AWSListFormat()
        case .azure: AzureListFormat(now: now)
        case .google: GoogleListFormat()
        }
    }

    /// - Parameters:
    ///   - path: a file, or `-` for standard input.
    ///   - progress: gets the number of bytes so far.
    package mutating func read(path: String, progress: @escaping (Int) -> Void) {
        if path != "-", let date = try? FileManager.default.attributesOfItem(atPath: path)[.modificationDate] as? Date {
            written = min(written, Timestamp(seconds: Int64(min(max(0, date.timeIntervalSince1970), 1e11))))
        }
        recording(UserFile.name(of: path)) { list in
            try ListInput.reading(path, progress: progress) { try list.read($0) }
        }
    }

    mutating func read(_ input: ListInput, named name: String) { recording(name) { try $0.read(input) } }

    private mutating func recording(_ name: String, _ body: (inout Self) throws -> Void) {
        do {
            try body(&self)
        } catch {
            errors.append(PriceImport.InputError(source: name, message: (error as? ListFault)?.message ?? "\(error)"))
        }
    }

    /// The PriceBook has no prices if the errors leave none.
    package func book(of request: ListPrices.Request) -> (book: PriceImport, errors: [PriceImport.InputError]) {
        var list = self
        let title = type(of: format).title
        list.recording(title) { [format] in
            try format.finish(attachable: request.attached.map(\.instanceType), into: &$0.found)
        }
        let source = PriceSource(name: title, date: request.day ?? list.found.day ?? PriceSource.day(of: written))
        var prices = ListPrices(currency: list.found.currency ?? "")
        for (offer, hourly) in list.found.hourly {
            prices.add(hourly, for: offer.item, on: cloud, in: offer.region, from: source)
        }
        var (book, faults) = prices.book(of: cloud, for: request, from: title)
        if list.found.hourly.isEmpty, !list.errors.isEmpty { faults = [] }
        if list.found.unreadable > 0 {
            let entries = NumberText.count(list.found.unreadable, "entry", plural: "entries")
            faults.append(
                .init(
                    source: title,
                    message: "omitted \(entries) for accelerators without a valid region or hourly price"))
        }
        if pages.hasAny, !pages.hasLast {
            let message = "its last page is missing; follow \(type(of: format).nextPageKey), and provide all pages"
            faults.append(.init(source: title, message: message))
        }
        return (book, list.errors + faults)
    }

    // MARK: Shapes

    private mutating func read(_ input: ListInput) throws {
        // The mark with which some programs begin UTF-8.
        _ = try input.take(0xEF) && input.take(0xBB) && input.take(0xBF)
        let json = JSONStream(input: input)
        switch try json.peek() {
        case nil: throw wrongShape("is empty")
        case 0xFE, 0xFF: throw ListFault("is in UTF-16; save it as UTF-8")
        case UInt8(ascii: "{"), UInt8(ascii: "["):
            // Pages can follow each other in one file.
            while try json.peek() != nil { try readDocument(from: json) }
        default:
            guard cloud == .aws else { throw wrongShape("is not JSON") }
            guard try AWSListFormat.read(CSVStream(input: input), into: &found) else {
                throw wrongShape("is neither JSON nor AWS's CSV")
            }
        }
    }

    private mutating func readDocument(from json: JSONStream) throws {
        if try json.peek() == UInt8(ascii: "[") { return try readItems(from: json) }
        let kind = type(of: format)
        var (keys, isKnown, isLast) = ([String](), false, true)
        try json.members { key in
            if keys.count < 8 { keys.append(String(key.prefix(32))) }
            if key == kind.itemsKey {
                try readItems(from: json)
                isKnown = true
            } else if key == kind.nextPageKey {
                isLast = try json.value().stringValue?.isEmpty ?? true
            } else if let other = otherCloud(with: key) {
                throw ListFault("is a price list for \(other.title); import it with --\(other.rawValue)")
            } else if try format.read(member: key, from: json, into: &found) {
                isKnown = true
            }
        }
        guard isKnown else {
            throw wrongShape(keys.isEmpty ? "has an empty object" : "has the keys \(keys.joined(separator: ", "))")
        }
        pages = (true, pages.hasLast || isLast)
    }

    private mutating func readItems(from json: JSONStream) throws {
        var (all, known) = (0, 0)
        try json.elements { item in
            all += 1
            if try format.read(item: item, into: &found) { known += 1 }
        }
        if known < all {
            throw wrongShape("has \(all - known) of \(NumberText.count(all, "item")) in an unexpected format")
        }
    }

    private func otherCloud(with key: String) -> Cloud? {
        Cloud.allCases.first { other in
            other != cloud
                && (key == type(of: Self.format(of: other, at: now)).itemsKey || other == .aws && key == "offerCode")
        }
    }

    private func wrongShape(_ clause: String) -> ListFault {
        ListFault("\(clause), so it is not a price list for \(cloud.title); provide \(type(of: format).advice)")
    }
}
