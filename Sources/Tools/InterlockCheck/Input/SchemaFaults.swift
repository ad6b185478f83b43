import DevCluster
import InterlockAPI
import JSON
import KubeCore

extension ManifestSchemas {
    /// As `read`, but says how to write an amount. The API server only quotes the regular expression of its field.
    package func readExplaining(_ object: JSONValue) -> Reading? {
        guard var reading = read(object) else { return nil }
        for (index, fault) in reading.faults.enumerated() {
            for (pattern, range) in [(Money.pattern, ""), (Money.nonNegativePattern, ", and not negative")] {
                let ending: String = "\(fault.field) in body should match '\(pattern)'"
                guard fault.message.hasSuffix(ending) else { continue }
                reading.faults[index].message = "\(fault.message.dropLast(ending.count))must be \(Money.form)\(range)"
            }
        }
        return reading
    }
}
