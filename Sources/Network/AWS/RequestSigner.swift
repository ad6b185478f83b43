import Cryptography
import HTTP
import Text

/// Signs requests with AWS Signature Version 4, which all S3-compatible servers accept, too.
///
/// libcurl can do it, too, but before version 8.5 it signs some requests wrongly.
package struct RequestSigner: Sendable {
    private let credentials: AWSCredentials
    private let region: String
    private let service: String

    package init(credentials: AWSCredentials, region: String, service: String) {
        self.credentials = credentials
        self.region = region
        self.service = service
    }

    /// Adds the headers that prove who sends the request.
    ///
    /// - Parameters:
    ///   - path: percent-encoded.
    ///   - query: names and values, not encoded.
    ///   - seconds: the time since 1970.
    package func sign(
        _ method: String, host: String, path: String, query: [(String, String)] = [], headers: [(String, String)] = [],
        body: [UInt8], at seconds: Int64
    ) -> HTTPHeaders {
        let time = Self.time(seconds)
        let digest = Hexadecimal.text(Digest.sha256(body))
        var signed = headers + [("host", host), ("x-amz-content-sha256", digest), ("x-amz-date", time)]
        if let token = credentials.sessionToken { signed.append(("x-amz-security-token", token)) }
        signed = signed.map { ($0.lowercased(), $1.split(separator: " ").joined(separator: " ")) }.sorted {
            $0.0 < $1.0
        }
        let names = signed.map(\.0).joined(separator: ";")
        // All services but S3 sign a path that is encoded twice.
        let signedPath = service == "s3" ? path : PercentEncoding.encode(path, except: "-._~/")
        let canonical = [
            method, signedPath, Self.text(of: query), signed.map { "\($0):\($1)\n" }.joined(), names, digest,
        ].joined(separator: "\n")
        let scope = "\(time.prefix(8))/\(region)/\(service)/aws4_request"
        let text = "AWS4-HMAC-SHA256\n\(time)\n\(scope)\n\(Hexadecimal.text(Digest.sha256(canonical.utf8)))"
        let signature = Hexadecimal.text(AuthenticationCode.sha256(Array(text.utf8), secret: key(for: scope)))
        let authorization =
            "AWS4-HMAC-SHA256 Credential=\(credentials.accessKey)/\(scope), SignedHeaders=\(names), Signature=\(signature)"
        var result = HTTPHeaders()
        // The transport writes the host itself.
        for (name, value) in signed where name != "host" { result.add(name, value) }
        result.add("authorization", authorization)
        return result
    }

    /// The query of the URL, and of the signed text: sorted, each name with a value.
    static func text(of query: [(String, String)]) -> String {
        query.map { "\(PercentEncoding.encode($0))=\(PercentEncoding.encode($1))" }.sorted().joined(separator: "&")
    }

    private func key(for scope: String) -> [UInt8] {
        scope.split(separator: "/").reduce(Array("AWS4\(credentials.secretKey)".utf8)) { key, part in
            AuthenticationCode.sha256(Array(part.utf8), secret: key)
        }
    }

    /// `20261222T074300Z`.
    private static func time(_ seconds: Int64) -> String {
        func pad(_ number: Int64, _ width: Int) -> String { NumberText.padded(number, width: width) }
        let days = seconds / 86_400
        let (date, rest) = (CivilDate(daysSinceEpoch: days), seconds % 86_400)
        return pad(date.year, 4) + pad(date.month, 2) + pad(date.day, 2) + "T" + pad(rest / 3_600, 2)
            + pad(rest / 60 % 60, 2) + pad(rest % 60, 2) + "Z"
    }
}
