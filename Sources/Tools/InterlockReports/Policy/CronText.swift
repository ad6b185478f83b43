import Text

/// Cron schedules in words.
enum CronText {
    private static let weekdays = ["Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"]
    private static let months = [
        "January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November",
        "December",
    ]
    private static let nicknames = [
        "@hourly": "0 * * * *", "@daily": "0 0 * * *", "@midnight": "0 0 * * *", "@weekly": "0 0 * * 0",
        "@monthly": "0 0 1 * *", "@yearly": "0 0 1 1 *", "@annually": "0 0 1 1 *",
    ]

    /// Such as `at 18:00 every Friday`. A schedule that has no short exact description is quoted instead.
    static func phrase(_ schedule: String) -> String {
        let fields = (nicknames[schedule] ?? schedule).split(separator: " ").map { $0 == "?" ? "*" : $0.lowercased() }
        return words(for: fields) ?? "on the cron schedule \"\(schedule)\""
    }

    private static func words(for fields: [String]) -> String? {
        guard fields.count == 5, let minute = number(fields[0], in: 0...59) else { return nil }
        if fields.dropFirst().allSatisfy({ $0 == "*" }) { return "at minute \(minute) of every hour" }
        guard let hour = number(fields[1], in: 0...23), let days = days(fields[2], fields[3], fields[4]) else {
            return nil
        }
        return "at \(NumberText.padded(hour, width: 2)):\(NumberText.padded(minute, width: 2)) \(days)"
    }

    private static func days(_ day: String, _ month: String, _ weekday: String) -> String? {
        if day == "*", month == "*" { return weekday == "*" ? "every day" : names(of: weekday).map { "every \($0)" } }
        guard weekday == "*", let day = number(day, in: 1...31) else { return nil }
        if month == "*" { return "on day \(day) of every month" }
        let index = number(month, in: 1...12).map { $0 - 1 } ?? index(of: month, in: months)
        return index.map { "every \(months[$0]) \(day)" }
    }

    /// For a list of weekdays and ranges of weekdays.
    private static func names(of field: String) -> String? {
        var parts: [String] = []
        for part in field.split(separator: ",", omittingEmptySubsequences: false) {
            let ends = part.split(separator: "-", omittingEmptySubsequences: false).map(String.init)
            let days = ends.compactMap { number($0, in: 0...7) ?? index(of: $0, in: weekdays) }
            guard days.count == ends.count, days.count <= 2, days == days.sorted(), days != [0, 7] else { return nil }
            parts.append(days.map { weekdays[$0 % 7] }.joined(separator: " through "))
        }
        guard let last = parts.popLast() else { return nil }
        return parts.isEmpty ? last : parts.joined(separator: ", ") + " and " + last
    }

    private static func number(_ text: String, in range: ClosedRange<Int>) -> Int? {
        guard text.allSatisfy(\.isNumber), let number = Int(text), range.contains(number) else { return nil }
        return number
    }

    private static func index(of abbreviation: String, in names: [String]) -> Int? {
        names.firstIndex { $0.prefix(3).lowercased() == abbreviation }
    }
}
