import HTTP
import InterlockClient
import JSON

/// Reads the assets of an OpenCost server for `prices import`. They have no effect until a user applies the PriceBook.
package struct OpenCostClient {
    static let maximumBytes = 64 << 20
    private let url: String

    /// - Parameters:
    ///   - address: as in `http://localhost:9003`.
    ///   - window: a period of OpenCost, as in `7d` or `yesterday`.
    package init(address: String, window: String) throws {
        guard address.hasPrefix("http://") || address.hasPrefix("https://"), address.utf8.count <= 2_048,
            address.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F }),
            !address.contains("@"), !address.contains("?"), !address.contains("#")
        else {
            throw ClientError(
                .invalid,
                "\(printable(address)): this is not a valid OpenCost address; write it as http://localhost:9003"
            )
        }
        guard (1...64).contains(window.utf8.count), window.utf8.allSatisfy(Self.isPlain) else {
            throw ClientError(
                .invalid, "\(printable(window)): this is not a valid period; write it as 7d, 24h or yesterday")
        }
        var base = address
        while base.hasSuffix("/") { base.removeLast() }
        url = "\(base)/assets?window=\(window)&accumulate=true"
    }

    private static func isPlain(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"):
            true
        default: "-:,".utf8.contains(byte)
        }
    }

    package func assets(environment: [String: String]) async throws -> JSONValue {
        let scheme = url.hasPrefix("https") ? "https" : "http"
        let client = HTTPClient(
            configuration: .init(
                proxy: HTTPProxy(environment: environment, scheme: scheme), maximumBodyBytes: Self.maximumBytes))
        let response: HTTPResponse
        do {
            response = try await client.send(
                HTTPRequest(method: "GET", url: url, headers: ["Accept": "application/json"]))
        } catch {
            await client.shutdown()
            throw ClientError(.unreachable, "\(printable("\(url): \(error)"))")
        }
        await client.shutdown()
        guard response.status == 200 else {
            let beginning = String(decoding: response.body.prefix(200), as: UTF8.self)
            throw ClientError(
                .unreachable, "\(printable("\(url): the status code is \(response.status): \(beginning)"))")
        }
        do throws(JSONError) {
            return try JSONValue(parsing: response.body)
        } catch {
            throw ClientError(.unreachable, "\(printable("\(url): the response is not JSON: \(error)"))")
        }
    }
}
