import TimeZones

/// The time zones of the system, from the files that its C library reads.
public struct SystemTimeZones: TimeZoneDatabase {
    private let folder: ZoneFolder

    /// The zones in `TZDIR`, or else in `/usr/share/zoneinfo`.
    public init() {
        folder = .system
    }

    init(folder: String) {
        self.folder = ZoneFolder(path: folder)
    }

    public func zone(named name: String) -> (any TimeZoneRules)? {
        if name == "UTC" || name == "Etc/UTC" { return FixedOffset.utc }
        return Self.isPlace(name) ? folder.zone(named: name) : nil
    }

    public func failure(readingZone name: String) -> String? {
        guard Self.isPlace(name) else { return nil }
        if folder.hasFile(named: name) {
            return "\(folder.path)/\(name) is not a usable time zone file; reinstall the tzdata package"
        }
        if folder.hasFile(named: "Etc/UTC") { return nil }
        return
            "\(name) is unknown, because \(folder.path) has no time zones; install the tzdata package, or set TZDIR"
    }

    /// Only names of places: the meaning of abbreviations such as EST has changed.
    private static func isPlace(_ name: String) -> Bool { ZoneFolder.isName(name) && name.contains("/") }
}

extension ZoneFile: TimeZoneRules {}
