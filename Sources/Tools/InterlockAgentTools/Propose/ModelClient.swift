import HTTP
import InterlockClient
import JSON
import KubeCore
import KubeRuntime
import Synchronization

/// Asks a model behind an OpenAI-compatible server, such as vLLM, llama.cpp or a cloud's.
package final class ModelClient: Sendable {
    static let maximumAnswerBytes = 4 << 20
    /// For one question. Without `Retry-After`, they take 1, 2, 4, 8 and 16 seconds.
    private static let maximumPauses: Int = 5

    private let address: ModelAddress
    private let model: String
    private let proxy: HTTPProxy?
    private let clock: any Clock<Duration>
    // A mutex: what one question has learned about the server holds for the next.
    private let dialects: Mutex<ArraySlice<ModelDialect>> = Mutex(ModelDialect.all[...])

    /// - Parameters:
    ///   - address: as in `http://localhost:8000/v1`.
    ///   - environment: has the key and the proxy.
    package init(
        address: String, model: String, environment: [String: String], clock: any Clock<Duration> = ContinuousClock()
    ) throws(ClientError) {
        self.address = try ModelAddress(address, environment: environment)
        self.model = model
        self.clock = clock
        proxy = HTTPProxy(environment: environment, scheme: self.address.scheme)
    }

    func answer(to question: ModelQuestion, progress: (String) -> Void) async throws -> ModelReply {
        let watch = Stopwatch(clock)
        var untried = dialects.withLock { $0 }
        var pauses = 0
        while true {
            let body = untried[untried.startIndex].body(of: question, model: model)
            let response = try await send(body, within: question.time - watch.elapsed)
            if response.status == 200, let reply = try Self.reply(response.body) {
                dialects.withLock { [untried] in $0 = untried }
                return reply
            }
            let refusal = ModelRefusal(response, key: address.key, now: .systemNow())
            switch refusal.remedy {
            case .otherDialect where untried.count > 1: untried.removeFirst()
            case .pause(let wanted) where pauses < Self.maximumPauses:
                let pause = max(wanted ?? .seconds(1 << pauses), .seconds(1))
                let seconds = pause.components.seconds
                guard pause < question.time - watch.elapsed else {
                    throw failure(refusal, advice: "a pause of \(seconds) s would exceed --max-time")
                }
                pauses += 1
                progress("waiting \(seconds) s because the model server responded with \(refusal.status)")
                try await clock.sleep(for: pause)
            case .pause: throw failure(refusal, advice: "it was called \(pauses + 1) times; try again later")
            case .otherDialect, .none: throw failure(refusal, advice: address.advice(after: refusal.status))
            }
        }
    }

    private func send(_ body: JSONValue, within limit: Duration) async throws(ClientError) -> HTTPResponse {
        // A server is silent until its model has finished.
        let limits = HTTPTimeLimits(connect: .seconds(10), idle: nil, total: max(limit, .milliseconds(1)))
        let client = HTTPClient(
            configuration: .init(proxy: proxy, limits: limits, maximumBodyBytes: Self.maximumAnswerBytes))
        let request = HTTPRequest(method: "POST", url: address.url, headers: address.headers, body: body.bytes())
        do throws(HTTPError) {
            let response = try await client.send(request)
            await client.shutdown()
            return response
        } catch {
            await client.shutdown()
            let advice = error.kind == .timeout(.total) ? "; allow more with --max-time" : ""
            throw ClientError(.unreachable, "\(printable("the model does not answer: \(error)"))\(advice)")
        }
    }

    /// Nil if the server reports an error in place of an answer, as gateways do with status 200.
    private static func reply(_ body: [UInt8]) throws(ClientError) -> ModelReply? {
        do throws(JSONError) {
            return ModelReply(completion: try JSONValue(parsing: body))
        } catch {
            throw ClientError(.unreachable, "the model server did not respond with JSON: \(error); check --model-url")
        }
    }

    private func failure(_ refusal: ModelRefusal, advice: String?) -> ClientError {
        let what = refusal.status == 200 ? "without a model's message" : "\(refusal.status)"
        let words = refusal.message.isEmpty ? "" : ": \(printable(refusal.message))"
        return ClientError(.unreachable, "the model server responded \(what)\(words)\(advice.map { "; \($0)" } ?? "")")
    }
}
