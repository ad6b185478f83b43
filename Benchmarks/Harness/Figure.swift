import JSON
import KubeCore

/// One line of the result.
struct Figure: Sendable {
    var section: String
    var what: String
    var value: Double
    var unit: String
    /// The measurement gave up at `value`.
    var isCutOff: Bool = false
    /// The median of all runs. `value` is then the best one.
    var median: Double?
    /// Elapsed seconds, processor seconds of this process, and those of the API server.
    var wall: Double?
    var processor: Double?
    var serverProcessor: Double?

    init(
        _ section: Section, _ what: String, _ value: Double, _ unit: String, median: Double? = nil,
        spent: Spent? = nil, server: Double? = nil
    ) {
        self.section = section.rawValue
        self.what = what
        self.value = value
        self.unit = unit
        self.median = median
        wall = spent?.wall
        processor = spent?.processor
        serverProcessor = server
    }
}

extension Figure {
    /// - Parameters:
    ///   - processor: the seconds of the controller meanwhile.
    ///   - server: those of the API server.
    init(_ section: Section, _ what: String, _ timing: Timing, processor: Double? = nil, server: Double? = nil) {
        self.init(section, what, timing.seconds * 1e3, "ms", server: server)
        self.processor = processor
        isCutOff = timing.isCutOff
    }

    /// The ratio of two times.
    init(_ section: Section, _ what: String, _ timing: Timing, to base: Timing) {
        self.init(section, what, timing.seconds / base.seconds, "times")
        isCutOff = timing.isCutOff
    }

    init(json: JSONValue) throws(DecodingFailure) {
        guard case .object(let object) = json else {
            throw DecodingFailure(field: "", message: "expected an object, found \(json.typeName)")
        }
        section = try object.decode("section")
        what = try object.decode("what")
        value = try Self.number(object, "value") ?? 0
        unit = try object.decode("unit")
        isCutOff = object["moreThan"] == true
        median = try Self.number(object, "median")
        wall = try Self.number(object, "wallSeconds")
        processor = try Self.number(object, "cpuSeconds")
        serverProcessor = try Self.number(object, "serverCPUSeconds")
    }

    var json: JSONValue {
        var object: JSONObject = [
            "section": .string(section), "what": .string(what), "value": .double(value), "unit": .string(unit),
        ]
        object["moreThan"] = isCutOff ? true : nil
        object["median"] = median.map { .double($0) }
        object["wallSeconds"] = wall.map { .double($0) }
        object["cpuSeconds"] = processor.map { .double($0) }
        object["serverCPUSeconds"] = serverProcessor.map { .double($0) }
        return .object(object)
    }

    private static func number(_ object: JSONObject, _ key: String) throws(DecodingFailure) -> Double? {
        guard let value = object[key] else { return nil }
        guard let number = value.doubleValue else {
            throw DecodingFailure(field: key, message: "expected a number, found \(value.typeName)")
        }
        return number
    }
}
