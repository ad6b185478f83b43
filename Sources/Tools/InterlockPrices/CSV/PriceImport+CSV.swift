import InterlockCheck

extension PriceImport {
    /// The columns of a price list. Only `hourly` is always required.
    enum Column: String, CaseIterable {
        case instanceType, gpuClass, gpus, gpuName, region, capacityType, hourly, from, until
    }

    /// Reads a price list as users and spreadsheets save it. Every wrong line causes an error. Only binary noise is rounded, and
    /// ambiguous amounts and days are errors.
    package static func reading(
        csv text: SourceText, name: String, currency: String
    ) -> (book: PriceImport, errors: [InputError]) {
        var reader = PriceListReader(text.name, PriceImport(name: name, currency: currency, source: text.name))
        if text.bytes.starts(with: "\"FormatVersion\",".utf8) {
            return (
                reader.book, [InputError(source: text.name, message: "is an AWS price list; import it with --aws")]
            )
        }
        reader.read(text.bytes)
        return (reader.book, reader.errors)
    }
}
