/// Providers answer with the name of a version: `small-2026-08-01` for `small`.
///
/// Only dates and numbers of versions are cut off. `small-pro` and `small-2` are other models, and may cost more.
enum ModelVersion {
    /// The ends of names, with `0` for any digit.
    private static let dates: [String] = ["-2000-00-00", "-20000000", "@20000000"]
    /// Version numbers, as in `-0613` and `-002`. Such a suffix could also be a model size, so it is removed only if
    /// the request named the model without it.
    private static let numbers: [String] = ["-0000", "-000", "@000"]
    private static let alias: String = "-latest"

    /// The names of the model of which `model` is a version.
    static func otherNames(of model: String, requested: String?) -> [String] {
        let undated = name(model, without: dates)
        guard let base = undated ?? name(model, without: numbers) else { return [] }
        if requested == base + alias { return [base, base + alias] }
        return undated != nil || requested == base ? [base] : []
    }

    private static func name(_ model: String, without ends: [String]) -> String? {
        let end = ends.first { end in
            model.utf8.count > end.utf8.count
                && zip(model.utf8.suffix(end.utf8.count), end.utf8).allSatisfy { byte, wanted in
                    wanted == UInt8(ascii: "0") ? (0x30...0x39).contains(byte) : byte == wanted
                }
        }
        return end.map { String(decoding: model.utf8.dropLast($0.utf8.count), as: UTF8.self) }
    }
}
