import HTTP
import InterlockClient

/// Where a model's server takes conversations, and how it wants its key.
struct ModelAddress: Sendable {
    private static let route: String = "/chat/completions"
    private static let azureDomains: [String] = ["azure.com", "azure.us", "azure.cn"].flatMap {
        [".openai.\($0)", ".cognitiveservices.\($0)", ".services.ai.\($0)"]
    }

    let url: String
    let scheme: String
    let key: String?
    private let isAzure: Bool

    /// - Parameter address: as in `http://localhost:8000/v1`, also with the route at its end, or a query.
    init(_ address: String, environment: [String: String]) throws(ClientError) {
        let base = address.prefix { $0 != "?" && $0 != "#" }
        let query = address.dropFirst(base.count).prefix { $0 != "#" }
        scheme = String(base.prefix { $0 != ":" })
        let authority = base.dropFirst(scheme.count + 3).prefix { $0 != "/" }
        guard base.hasPrefix("http://") || base.hasPrefix("https://"), !authority.isEmpty else {
            throw ClientError(
                .invalid,
                "\(printable(String(base))) is not the address of a model; write it as http://localhost:8000/v1")
        }
        var path = base[authority.endIndex...]
        while path.hasSuffix("/") { path.removeLast() }
        let host = authority.prefix { $0 != ":" }.lowercased()
        let isAzureHost = Self.azureDomains.contains(where: host.hasSuffix)
        // Gateways in front of Azure have other hosts, and keep the rest.
        isAzure =
            isAzureHost || path.hasPrefix("/openai/deployments/")
            || query.dropFirst().split(separator: "&").contains { $0.hasPrefix("api-version=") }
        if isAzureHost, path.isEmpty { path = "/openai/v1" }
        url = "\(scheme)://\(authority)\(path)\(path.hasSuffix(Self.route) ? "" : Self.route)\(query)"
        // A key from a file or a Secret often ends with a line break.
        key = ((isAzure ? ["AZURE_OPENAI_API_KEY"] : []) + ["OPENAI_API_KEY"])
            .compactMap { environment[$0]?.filter { !$0.isWhitespace } }.first { !$0.isEmpty }
    }

    var headers: HTTPHeaders {
        var headers: HTTPHeaders = ["Content-Type": "application/json"]
        guard let key else { return headers }
        // Azure takes tokens of Entra ID, which are JWTs, as others do, and its own keys in another field.
        if isAzure, !key.hasPrefix("eyJ") {
            headers.add("api-key", key)
        } else {
            headers.add("Authorization", "Bearer \(key)")
        }
        return headers
    }

    /// What to do about a status that the address or the key may have caused.
    func advice(after status: Int) -> String? {
        switch status {
        case 401, 403: "check the key in \(isAzure ? "AZURE_OPENAI_API_KEY or " : "")OPENAI_API_KEY"
        case 404: "check --model and --model-url, which \(isAzure ? "needs its api-version" : "often ends with /v1")"
        default: nil
        }
    }
}
