import Testing

@testable import AWS

/// Only reads variables: nothing here is sent anywhere.
@Suite("Choosing where keys for AWS come from")
struct SignInTests {
    private static let keys = ["AWS_ACCESS_KEY_ID": "key", "AWS_SECRET_ACCESS_KEY": "very-secret\n"]
    private static let identity = ["AWS_WEB_IDENTITY_TOKEN_FILE": "/token", "AWS_ROLE_ARN": "arn:role"]
    private static let container = [
        "AWS_CONTAINER_CREDENTIALS_FULL_URI": "http://127.0.0.1:9/v1/credentials",
        "AWS_CONTAINER_AUTHORIZATION_TOKEN": "very-secret",
    ]

    private func signIn(_ parts: [String: String]...) throws -> SignIn {
        try SignIn(environment: parts.reduce([:]) { $0.merging($1) { _, new in new } }, region: "eu-west-1")
    }

    @Test("keys come before a web identity, and that before a container's credentials")
    func order() throws {
        #expect(
            try signIn(Self.keys, Self.identity, Self.container)
                == .keys(AWSCredentials(accessKey: "key", secretKey: "very-secret")))
        #expect(
            try signIn(Self.identity, Self.container, ["AWS_ACCESS_KEY_ID": "", "AWS_REGION": "cn-north-1"])
                == .webIdentity(
                    role: "arn:role", session: "interlock", tokenFile: "/token",
                    server: try #require(AWSEndpoint("https://sts.cn-north-1.amazonaws.com.cn"))))
        #expect(
            try signIn(Self.container, ["AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE": "/token"])
                == .container(url: "http://127.0.0.1:9/v1/credentials", token: .file("/token")))
    }

    @Test(
        "half a way to sign in is an error that names the variable",
        arguments: [
            ([:], "AWS_ACCESS_KEY_ID"), (["AWS_SECRET_ACCESS_KEY": "very-secret"], "must be used together"),
            (["AWS_WEB_IDENTITY_TOKEN_FILE": "/token"], "AWS_ROLE_ARN"),
            (["AWS_CONTAINER_CREDENTIALS_RELATIVE_URI": "v2"], "slash"),
            (["AWS_CONTAINER_CREDENTIALS_FULL_URI": "http://keys.invalid/very-secret"], "https"),
        ] as [([String: String], String)])
    func incomplete(environment: [String: String], word: String) {
        let error = #expect(throws: AWSError.self) { try SignIn(environment: environment, region: "eu-west-1") }
        #expect(error?.description.contains(word) == true)
        #expect(error?.description.contains("very-secret") == false)
    }

    @Test("printing or dumping shows no secret")
    func printing() throws {
        var text = ""
        for way in [try signIn(Self.keys), try signIn(Self.container)] { dump(way, to: &text) }
        dump(AWSCredentials(environment: Self.keys), to: &text)
        #expect(!text.contains("very-secret"))
    }

    @Test("a credentials file gives the keys of one profile")
    func profiles() {
        let text =
            "[default]\r\naws_access_key_id = a\r\naws_secret_access_key = b=\r\n[ audit ]\n# aws_access_key_id = c\n"
        #expect(AWSCredentials(file: text, profile: "default") == AWSCredentials(accessKey: "a", secretKey: "b="))
        #expect(AWSCredentials(file: text, profile: "audit") == nil)
    }

    @Test("an endpoint has the host that the transport sends, and Amazon's names a region")
    func endpoints() throws {
        let endpoint = try #require(AWSEndpoint("https://S3.example.com:443/storage/v1/"))
        #expect((endpoint.host, endpoint.path) == ("s3.example.com", "/storage/v1"))
        for text in ["s3.example.com", "ftp://a", "https://", "https://a:b@c", "https://a/?b"] {
            #expect(AWSEndpoint(text) == nil, "\(text)")
        }
        func region(_ host: String) -> String? {
            AWSEndpoint("https://\(host)").flatMap { AWSRegion.named(by: $0, service: "aps-workspaces") }
        }
        #expect(region("aps-workspaces.eu-west-1.amazonaws.com") == "eu-west-1")
        #expect(region("vpce-1.aps-workspaces.us-east-2.vpce.amazonaws.com") == "us-east-2")
        #expect(region("aps-workspaces.example.com") == nil)
    }

    @Test(
        "the end of keys is read as each service writes it",
        arguments: ["2013-05-24T00:00:00Z", "2013-05-24T00:00:00.123456789Z", "2013-05-24T02:30:00+02:30"])
    func ends(time: String) { #expect(ServiceAnswer.seconds(of: time) == 1_369_353_600) }
}
