import CDataFiles
import InterlockAPI
import Machines
import Text

/// The tables that `Scripts/generate/list-prices` writes to `CDataFiles/data/prices`.
///
/// A line with `@` has the date and the address of a source, and the next, with `=`, its name. Each line below has a
/// region, and pairs of a name and a price in USD. `+nvidia-t4` is one GPU that is attached to a machine.
enum BuiltInPrices {
    static let aws = String(embedded: il_prices_aws())
    static let azure = String(embedded: il_prices_azure())
    static let google = String(embedded: il_prices_google())

    static func read() -> ListPrices {
        var list = ListPrices(currency: "USD")
        for (cloud, table) in [(Cloud.aws, aws), (.google, google), (.azure, azure)] {
            var source = PriceSource()
            for line in table.utf8.split(separator: UInt8(ascii: "\n")) {
                let words = line.split(separator: UInt8(ascii: " ")).map { String(Substring($0)) }
                switch words.first {
                case "@": source = PriceSource(name: "", url: words.last, date: words.dropFirst().first)
                case "=": source.name = words.dropFirst().joined(separator: " ")
                case let region?:
                    for index in stride(from: 2, to: words.count, by: 2) {
                        guard let hourly = Money(parsing: words[index]) else { continue }
                        let name = words[index - 1]
                        let item: ListPrices.Item =
                            name.hasPrefix("+") ? .gpu(String(name.dropFirst())) : .machine(name)
                        list.add(hourly, for: item, on: cloud, in: region, from: source)
                    }
                case nil: break
                }
            }
        }
        return list
    }
}
