import Glibc
import HTTPServer
import JSON
import Synchronization

/// Answers instant queries with the values that the company's steps set.
final class SimulatedPrometheus: Sendable {
    // A mutex: steps write while the server reads.
    private let values = Mutex<[String: Double]>([:])

    /// A text that is no number ends the data of its metric.
    func set(_ metrics: [String: String]) {
        values.withLock { values in
            for (name, text) in metrics { values[name] = Double(text) }
        }
    }

    /// The value that the steps set last for exactly this name.
    func setting(for name: String) -> Double? { values.withLock { $0[name] } }

    func answer(_ request: HTTPServer.Request) -> HTTPServer.Response {
        let target = "/?" + String(decoding: request.body, as: UTF8.self)
        guard let form = try? HTTPServer.Request(method: "GET", target: target), let query = form.query("query"),
            let time = form.query("time").flatMap({ Int64($0) })
        else { return .text(400, "The query and time parameters are required.\n") }
        let samples: [JSONValue] = [value(of: query, at: time)].compactMap(\.self).map {
            ["metric": [:], "value": [.integer(time), .string("\($0)")]]
        }
        let answer: JSONValue = ["status": "success", "data": ["resultType": "vector", "result": .array(samples)]]
        return HTTPServer.Response(
            status: 200, headers: ["Content-Type": "application/json"], body: .bytes(Array(answer.text().utf8)))
    }

    /// Within 3 % of the value that was set, so that revisions and minutes differ as real ones do.
    private func value(of query: String, at time: Int64) -> Double? {
        let matching = values.withLock { $0.filter { query.contains($0.key) } }
        guard let value = matching.max(by: { $0.key.count < $1.key.count })?.value else { return nil }
        let phase = Double(query.utf8.reduce(0) { $0 + Int($1) })
        return (value * (1 + 0.03 * sin(phase + Double(time) / 400)) * 10_000).rounded() / 10_000
    }
}
