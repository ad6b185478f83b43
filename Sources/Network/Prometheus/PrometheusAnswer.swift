import JSON
import Text

/// The answer to an instant query; accepted only if it is complete.
struct PrometheusAnswer: Sendable, Hashable {
    let samples: [PrometheusSample]

    /// - Parameters:
    ///   - seconds: the requested instant.
    ///   - advice: what to do if the credentials are refused.
    init(status: Int, body: [UInt8], at seconds: Int64, advice: String = "check them") throws(PrometheusError) {
        let document: JSONValue
        do throws(JSONError) {
            document = try JSONValue(parsing: body, limits: JSONLimits(maximumDepth: 32))
        } catch {
            // Probably the error page of a proxy.
            guard status == 200 else { throw Self.refusal(status, nil, advice: advice) }
            throw PrometheusError(
                .malformed, "Prometheus' answer is not JSON (\(error)); check what listens at its address")
        }
        guard status == 200 else { throw Self.refusal(status, document, advice: advice) }
        guard document["status"] == "success" else {
            throw PrometheusError(.failed, "Prometheus could not answer\(Self.words(document))")
        }
        try Self.requireWhole(document)
        samples = try Self.samples(of: document["data"], at: seconds)
    }

    private static func refusal(_ status: Int, _ document: JSONValue?, advice: String) -> PrometheusError {
        let words = document.map(words) ?? ""
        switch status {
        case 400, 422:
            // 422 depends on the data, as when a join finds several series.
            return PrometheusError(
                .failed, "Prometheus cannot evaluate the query (\(status))\(words)", isInvalidQuery: status == 400)
        case 401, 403:
            return PrometheusError(
                .refused, "Prometheus refused the credentials (\(status))\(words); \(advice)")
        case 300...399:
            return PrometheusError(
                .refused,
                "Prometheus redirected the query (\(status)), which is not followed; configure the final address")
        case 404, 405:
            return PrometheusError(
                .refused, "there is no query API at the address of Prometheus (\(status)); check host and path")
        default: return PrometheusError(.refused, "Prometheus answered with \(status)\(words)")
        }
    }

    private static func words(_ document: JSONValue) -> String {
        let parts = [document["errorType"]?.stringValue, document["error"]?.stringValue].compactMap(\.self)
        return parts.isEmpty ? "" : ": " + TerminalText.line(parts.joined(separator: ": "), limit: 300)
    }

    /// Servers that combine several stores return partial answers, and report the missing part in a warning.
    private static func requireWhole(_ document: JSONValue) throws(PrometheusError) {
        for field in ["warnings", "infos"] {
            switch document[field] {
            case nil, .null?: continue
            case .array(let all)?:
                let lines = all.filter { field == "warnings" && !isInfo($0) || isOfMissingSamples($0) }
                guard let first = lines.first else { continue }
                let text = first.stringValue ?? "a value that is not a string"
                throw PrometheusError(
                    .incomplete,
                    "Prometheus answered with \(field), so a part may be missing: \(TerminalText.line(text, limit: 300))"
                )
            default:
                throw PrometheusError(.malformed, "Prometheus' answer has \(field) that are not a list of strings")
            }
        }
        switch document["isPartial"] {
        case nil, .null?, .bool(false)?: return
        default: throw PrometheusError(.incomplete, "Prometheus reports that its answer is incomplete")
        }
    }

    /// Thanos has no field for infos, and sends them among the warnings.
    private static func isInfo(_ warning: JSONValue) -> Bool { warning.stringValue?.hasPrefix("PromQL info:") == true }

    /// Infos are hints about the query, and no errors. But some report that samples were left out.
    private static func isOfMissingSamples(_ info: JSONValue) -> Bool {
        guard let text = info.stringValue?.lowercased() else { return true }
        // This one quotes the name of a metric, which can contain any word.
        if text.hasPrefix("promql info: metric might not be a counter") { return false }
        return text.contains("ignored") || text.contains("incompatible")
    }

    private static func samples(of data: JSONValue?, at seconds: Int64) throws(PrometheusError) -> [PrometheusSample] {
        guard let type = data?["resultType"]?.stringValue, let result = data?["result"] else {
            throw PrometheusError(.malformed, "Prometheus' answer has no result; check what listens at its address")
        }
        switch type {
        case "scalar": return [PrometheusSample(labels: [:], value: try value(of: result, [:], at: seconds))]
        case "vector": break
        default:
            throw PrometheusError(
                .wrongType,
                "the query returns a \(TerminalText.line(type, limit: 20)); write one that returns numbers at one instant"
            )
        }
        guard let series = result.arrayValue else {
            throw PrometheusError(.malformed, "Prometheus' answer is a vector without a list of series")
        }
        guard !series.isEmpty else {
            throw PrometheusError(
                .noData, "no series matches the query; check that the metric is scraped and its labels")
        }
        var samples: [PrometheusSample] = []
        var seen: Set<[String: String]> = []
        for one in series {
            let labels = try labels(of: one["metric"])
            guard seen.insert(labels).inserted else {
                throw PrometheusError(.malformed, "Prometheus' answer has the series \(name(labels)) twice")
            }
            if one["histogram"] != nil {
                throw PrometheusError(.wrongType, "the series \(name(labels)) is a histogram, not a number")
            }
            samples.append(PrometheusSample(labels: labels, value: try value(of: one["value"], labels, at: seconds)))
        }
        return samples
    }

    private static func labels(of metric: JSONValue?) throws(PrometheusError) -> [String: String] {
        guard let object = metric?.objectValue else {
            throw PrometheusError(.malformed, "Prometheus' answer has a series without labels")
        }
        var labels: [String: String] = [:]
        for (key, value) in object {
            guard let text = value.stringValue else {
                throw PrometheusError(.malformed, "Prometheus' answer has a label that is not a string")
            }
            labels[key] = text
        }
        return labels
    }

    private static func value(
        of pair: JSONValue?, _ labels: [String: String], at seconds: Int64
    ) throws(PrometheusError) -> Double {
        guard let pair = pair?.arrayValue, pair.count == 2, let time = pair[0].doubleValue, time.isFinite,
            let text = pair[1].stringValue
        else { throw PrometheusError(.malformed, "the series \(name(labels)) has no valid value") }
        guard abs(time - Double(seconds)) <= 1 else {
            throw PrometheusError(
                .incomplete,
                "Prometheus' answer is for a time other than the requested one; a proxy may have cached it")
        }
        guard let value = number(text) else {
            throw PrometheusError(
                .notANumber,
                "the series \(name(labels)) is \(TerminalText.line(text, limit: 30)), which is not a number")
        }
        return value
    }

    /// A finite decimal number. Swift would also accept hexadecimal numbers and words.
    private static func number(_ text: String) -> Double? {
        guard text.utf8.count <= 400, text.utf8.contains(where: { 0x30...0x39 ~= $0 }),
            text.utf8.allSatisfy({ 0x30...0x39 ~= $0 || "+-.eE".utf8.contains($0) }), let value = Double(text),
            value.isFinite
        else { return nil }
        return value
    }

    private static func name(_ labels: [String: String]) -> String {
        let text = labels.sorted { $0.key < $1.key }.map { "\($0.key)=\"\($0.value)\"" }.joined(separator: ",")
        return TerminalText.line("{\(text)}", limit: 120)
    }
}
