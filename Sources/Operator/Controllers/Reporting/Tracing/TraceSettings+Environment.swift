import HTTP
import OpenTelemetry
import Text

extension TraceSettings {
    /// A variable that cannot be used. The text never has the value of a header or an address.
    package struct Failure: Error, CustomStringConvertible {
        package let description: String
    }

    /// The settings in OpenTelemetry's standard variables; nil if they name no collector, or turn traces off.
    ///
    /// - Parameter endpoint: replaces the variables that say whether and where traces are sent.
    package init?(environment: [String: String], endpoint: String? = nil) throws(Failure) {
        let variables = Variables(environment: environment)
        guard let url = try variables.url(given: endpoint) else { return nil }
        var headers = HTTPHeaders()
        for (name, value) in try variables.pairs(in: variables.name(of: "HEADERS")) { headers.add(name, value) }
        let scheme = url.hasPrefix("https") ? "https" : "http"
        self.init(url: url, headers: headers, proxy: HTTPProxy(environment: environment, scheme: scheme))
        tls = try variables.tls()
        readOptions(of: variables)
    }

    /// Other programs in the pod may support more values, so unsupported ones are only logged.
    private mutating func readOptions(of variables: Variables) {
        func remark(_ name: String, _ text: String) {
            remarks.append("\(name) is \(TerminalText.line(variables[name] ?? "", limit: 40)), \(text)")
        }
        let protocolName = variables.name(of: "PROTOCOL")
        if let text = variables[protocolName] {
            if let known = ExportRequest.Encoding(rawValue: text.lowercased()) {
                encoding = known
            } else {
                remark(
                    protocolName, "but traces are sent with http/json; use the collector's HTTP port, usually 4318"
                )
            }
        }
        let timeoutName = variables.name(of: "TIMEOUT")
        if let text = variables[timeoutName] {
            if let milliseconds = UInt32(text) {
                timeout = milliseconds == 0 ? nil : .milliseconds(milliseconds)
            } else {
                remark(timeoutName, "which is not a number of milliseconds, so the timeout is 10 seconds")
            }
        }
        let compressionName = variables.name(of: "COMPRESSION")
        if let text = variables[compressionName], text.lowercased() != "none" {
            remark(compressionName, "but traces are sent without compression, which every collector accepts")
        }
        do throws(Failure) {
            resource.merge(try variables.pairs(in: "OTEL_RESOURCE_ATTRIBUTES")) { _, new in new }
        } catch {
            remarks.append("\(error), so it is ignored")
        }
        if let name = variables["OTEL_SERVICE_NAME"] { resource["service.name"] = name }
    }

    private struct Variables {
        let environment: [String: String]

        /// An empty variable is not set.
        subscript(name: String) -> String? {
            environment[name].map(\.withoutOuterSpace).flatMap { $0.isEmpty ? nil : $0 }
        }

        /// The variable for traces if it is set, or else that for all signals.
        func name(of option: String) -> String {
            let own = "OTEL_EXPORTER_OTLP_TRACES_\(option)"
            return self[own] == nil ? "OTEL_EXPORTER_OTLP_\(option)" : own
        }

        func url(given endpoint: String?) throws(Failure) -> String? {
            let name = endpoint == nil ? name(of: "ENDPOINT") : "--otlp-endpoint"
            guard let text = endpoint ?? (isOn ? self[name] : nil), !text.isEmpty else { return nil }
            let authority = text.split(separator: "/").dropFirst().first ?? ""
            guard text.hasPrefix("http://") || text.hasPrefix("https://"), !authority.isEmpty,
                authority.utf8.allSatisfy(HTTPHost.isCharacter)
            else {
                throw Failure(
                    description:
                        "\(name) is not a valid collector URL; use the form http://collector:4318, without user and password"
                )
            }
            if name == "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT" { return text }
            return (text.hasSuffix("/") ? String(text.dropLast()) : text) + "/v1/traces"
        }

        private var isOn: Bool {
            let exporters = (self["OTEL_TRACES_EXPORTER"] ?? "otlp").lowercased().split(separator: ",")
            return self["OTEL_SDK_DISABLED"]?.lowercased() != "true"
                && exporters.contains { $0.withoutOuterSpace == "otlp" }
        }

        func pairs(in name: String) throws(Failure) -> [(String, String)] {
            try (self[name] ?? "").split(separator: ",").map { entry throws(Failure) in
                let parts = entry.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(
                    \.withoutOuterSpace)
                guard parts.count == 2, !parts[0].isEmpty, let value = PercentEncoding.decoded(parts[1]) else {
                    throw Failure(description: "\(name) must have the form name=value,name=value")
                }
                return (parts[0], value)
            }
        }

        func tls() throws(Failure) -> HTTPClientTLS {
            func file(_ option: String) -> HTTPClientTLS.Source? { self[name(of: option)].map { .file($0) } }
            let tls = HTTPClientTLS(
                authorities: file("CERTIFICATE"), certificate: file("CLIENT_CERTIFICATE"),
                privateKey: file("CLIENT_KEY"))
            guard (tls.certificate == nil) == (tls.privateKey == nil) else {
                throw Failure(
                    description:
                        "\(name(of: "CLIENT_CERTIFICATE")) and \(name(of: "CLIENT_KEY")) must be set together")
            }
            return tls
        }
    }
}
