import HTTPServer

/// The fields of a form. Browsers write them like the query of an address.
enum FormData {
    /// Empty for anything else.
    static func fields(of body: [UInt8]) -> [String: String] {
        let text = String(decoding: body, as: UTF8.self)
        do throws(HTTPServerError) {
            let pairs = try HTTPServer.Request(method: "GET", target: "/?\(text)").query
            return Dictionary(pairs.map { ($0.name, $0.value) }) { first, _ in first }
        } catch {
            return [:]
        }
    }
}
