import CDataFiles
import Text

extension Cloud {
    /// The regions in which the cloud sells accelerators, according to the built-in list prices.
    package var regions: Set<String> {
        switch self {
        case .aws: Self.regionsOfAWS
        case .google: Self.regionsOfGoogle
        case .azure: Self.regionsOfAzure
        }
    }

    private static let regionsOfAWS: Set<String> = firstWords(in: String(embedded: il_prices_aws()))
    private static let regionsOfGoogle: Set<String> = firstWords(in: String(embedded: il_prices_google()))
    private static let regionsOfAzure: Set<String> = firstWords(in: String(embedded: il_prices_azure()))

    /// Each line of a table begins with a region, except those that name a source.
    private static func firstWords(in table: String) -> Set<String> {
        let lines = table.utf8.split(separator: UInt8(ascii: "\n"))
        return Set(lines.map { String(Substring($0.prefix { $0 != UInt8(ascii: " ") })) }).subtracting(["@", "="])
    }
}
