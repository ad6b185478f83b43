import InterlockAPI
import KubeCore
import Text

extension PriceSource {
    /// Several sources as one, which is as old as the oldest.
    package init(combining sources: [PriceSource]) {
        let (names, urls) = (Set(sources.map(\.name)), Set(sources.map(\.url)))
        let dates = sources.compactMap(\.date)
        self.init(
            name: Set(names.flatMap { $0.split(separator: "; ") }).sorted().joined(separator: "; "),
            url: urls.count == 1 ? sources.first?.url : nil, date: dates.count == sources.count ? dates.min() : nil)
    }

    /// The value for `date`, in UTC.
    package static func day(of time: Timestamp) -> String { String(time.description.prefix(10)) }

    /// The start of a day such as `2026-07-20`; nil for other text.
    package static func start(ofDay day: String) -> Timestamp? { Timestamp(parsing: day + "T00:00:00Z") }

    /// In whole days; nil without a date, or before it.
    package func age(at now: Timestamp) -> Int? {
        guard let start = date.flatMap(Self.start), start <= now else { return nil }
        return Int((now - start).components.seconds / 86_400)
    }

    /// Prices that are older get a warning.
    private static let maximumAgeInDays: Int = 180

    /// A sentence without a full stop; nil if the prices are recent, or have no date. The name can be a user's text.
    package func ageWarning(at now: Timestamp) -> String? {
        guard let age = age(at: now), age > Self.maximumAgeInDays else { return nil }
        return
            "the prices from \(text(at: now)) may be out of date; import current ones (docs/guides/cost/prices.md)"
    }

    /// `AWS list prices via Karpenter of 2026-07-20 (159 days old)`. The name can be a user's text.
    ///
    /// - Parameter now: nil leaves out the age.
    package func text(at now: Timestamp?) -> String {
        let age = now.flatMap(age).map { $0 == 0 ? " (today)" : " (\(NumberText.count($0, "day")) old)" }
        return name + (date.map { " of \($0)" } ?? "") + (age ?? "")
    }
}
