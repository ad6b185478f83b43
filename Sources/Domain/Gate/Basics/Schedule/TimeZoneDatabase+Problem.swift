extension TimeZoneDatabase {
    /// Why a name is no time zone, and what to write.
    func problem(withZone name: String) -> String {
        let shown = String(name.prefix(64)).shown
        let letters = name.uppercased().filter { !$0.isWhitespace }
        if ["UTC", "GMT", "Z", "ZULU", "UCT", "ETC/UTC", "ETC/GMT"].contains(letters) {
            return "use UTC instead of \"\(shown)\""
        }
        if let place = Self.places[letters] {
            return "\"\(shown)\" does not define when clocks change; use a location, such as \(place)"
        }
        if let failure = failure(readingZone: name) { return failure }
        let guess = Self.capitalized(name)
        if guess != name, zone(named: guess) != nil { return "use \(guess) instead of \"\(shown)\"" }
        return "\"\(shown)\" is not an IANA time zone, such as Europe/Berlin or UTC"
    }

    /// A place for each common abbreviation.
    private static var places: [String: String] {
        [
            "CET": "Europe/Berlin", "CEST": "Europe/Berlin", "MET": "Europe/Berlin", "MEZ": "Europe/Berlin",
            "MESZ": "Europe/Berlin", "WET": "Europe/Lisbon", "BST": "Europe/London", "EET": "Europe/Athens",
            "EEST": "Europe/Athens", "EST": "America/New_York", "EDT": "America/New_York", "ET": "America/New_York",
            "EST5EDT": "America/New_York", "CST": "America/Chicago", "CDT": "America/Chicago",
            "CST6CDT": "America/Chicago", "MST": "America/Denver", "MDT": "America/Denver", "MST7MDT": "America/Denver",
            "PST": "America/Los_Angeles", "PDT": "America/Los_Angeles", "PT": "America/Los_Angeles",
            "PST8PDT": "America/Los_Angeles", "IST": "Asia/Kolkata", "JST": "Asia/Tokyo", "SGT": "Asia/Singapore",
            "AEST": "Australia/Sydney", "AEDT": "Australia/Sydney",
        ]
    }

    /// `europe/berlin ` as `Europe/Berlin`.
    private static func capitalized(_ name: String) -> String {
        var isFirst = true
        return String(
            name.filter { !$0.isWhitespace }.map { letter in
                defer { isFirst = !letter.isLetter }
                return isFirst ? Character(letter.uppercased()) : Character(letter.lowercased())
            })
    }
}
