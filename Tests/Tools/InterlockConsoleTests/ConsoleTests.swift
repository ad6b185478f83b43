import HTML
import HTTPServer
import InterlockAPI
import InterlockTestKit
import KubeClient
import KubeCore
import Testing

@testable import InterlockClient
@testable import InterlockConsole

@Suite("Who may use the console")
struct ConsoleTests {
    /// Nothing answers there, and no refused request gets that far.
    private static let session = ClusterSession(
        client: APIClient(configuration: .init(server: "http://127.0.0.1:9")), namespace: "shop")

    private static func request(
        _ method: String, _ path: String, _ headers: [(String, String)], body: String = ""
    ) throws -> HTTPServer.Request {
        var fields = HTTPHeaderFields()
        for (name, value) in headers { fields[name] = value }
        return try HTTPServer.Request(method: method, target: path, headers: fields, body: Array(body.utf8))
    }

    /// A console whose only browser has this cookie.
    private static func signedIn() throws -> (ConsoleAccess, cookie: String) {
        let access = ConsoleAccess(session, name: "il-1", port: 7_000)
        let code = try #require(access.unusedCode)
        let cookie = try #require(access.open(with: code)).split(separator: ";")[0]
        return (access, String(cookie))
    }

    @Test("the code works once, and only as it was written")
    func code() throws {
        let access = ConsoleAccess(Self.session, name: "il-1", port: 7_000)
        let code = try #require(access.unusedCode)
        #expect(
            code.utf8.count == 64 && access.open(with: "") == nil && access.open(with: code.dropLast() + "x") == nil)
        let cookie = try #require(access.open(with: code))
        #expect(cookie.contains("HttpOnly") && cookie.contains("SameSite=Strict"))
        #expect(access.open(with: code) == nil && access.unusedCode == nil)
        #expect(!cookie.contains(code))
    }

    /// What another user of the machine, a page of another site, and a changed name of a host can send.
    private static let visitors: [(String, String, [(String, String)], Int?)] = [
        ("the browser itself", "GET", [("Host", "il-1.localhost:7000"), ("Cookie", "COOKIE")], nil),
        ("another user without the cookie", "GET", [("Host", "il-1.localhost:7000")], 401),
        ("a guessed cookie", "GET", [("Host", "il-1.localhost:7000"), ("Cookie", "interlock=0")], 401),
        (
            "the cookie of another console", "GET",
            [("Host", "il-1.localhost:7000"), ("Cookie", "interlock=\(ConsoleAccess.secret())")], 401
        ),
        ("a name that leads to this machine", "GET", [("Host", "evil.example:7000"), ("Cookie", "COOKIE")], 421),
        ("localhost, whose cookies all ports get", "GET", [("Host", "localhost:7000"), ("Cookie", "COOKIE")], 421),
        (
            "a form of another site", "POST",
            [("Host", "il-1.localhost:7000"), ("Cookie", "COOKIE"), ("Origin", "https://evil.example")], 403
        ),
        ("a form of a file", "POST", [("Host", "il-1.localhost:7000"), ("Cookie", "COOKIE"), ("Origin", "null")], 403),
        ("a form without an origin", "POST", [("Host", "il-1.localhost:7000"), ("Cookie", "COOKIE")], 403),
    ]

    @Test("only the browser that signed in may use it", arguments: visitors.indices)
    func refuses(_ index: Int) throws {
        let (title, method, headers, status) = Self.visitors[index]
        let (access, cookie) = try Self.signedIn()
        let request = try Self.request(method, "/halt", headers.map { ($0.0, $0.1 == "COOKIE" ? cookie : $0.1) })
        let form = ["token": access.formToken(for: request)]
        #expect(access.problem(with: request, form)?.status == status, "\(title)")
    }

    @Test("a form needs its token, also from the right page")
    func forms() throws {
        let (access, cookie) = try Self.signedIn()
        let headers = [("Host", access.host), ("Cookie", cookie), ("Origin", access.origin)]
        let request = try Self.request("POST", "/halt", headers)
        #expect(access.problem(with: request, ["token": access.formToken(for: request)]) == nil)
        #expect(access.problem(with: request, [:])?.status == 403)
        #expect(access.problem(with: request, ["token": "x"])?.status == 403)
    }

    @Test("in a cluster, each person has a token of their own, and forms of one are useless to another")
    func forwarded() throws {
        let access = try ForwardedAccess(
            origin: "https://interlock.example.com", connection: .init(server: "http://127.0.0.1:9"))
        func post(_ token: String?) throws -> HTTPServer.Request {
            try Self.request(
                "POST", "/halt",
                [("Host", "interlock.example.com"), ("Origin", "https://interlock.example.com")]
                    + (token.map { [("Authorization", "Bearer \($0)")] } ?? []))
        }
        let alice = access.formToken(for: try post("alice"))
        #expect(access.problem(with: try post("alice"), ["token": alice]) == nil)
        #expect(access.problem(with: try post("bob"), ["token": alice])?.status == 403)
        #expect(access.problem(with: try post(nil), ["token": alice])?.status == 401)
        #expect(throws: ClientError.self) { try ForwardedAccess(origin: "interlock", connection: .init(server: "")) }
    }

    @Test("what an agent wrote stays text, and no answer may be shown in a frame or kept")
    func texts() async throws {
        let evil = "<script>alert(1)</script>"
        var task = AgentTask.make("evil", in: "shop", agent: "helper", changes: [.scale("h100", to: 4)])
        (task.spec.objective, task.spec.justification, task.status.message) = (evil, "\" onclick=\"x", evil)
        let plan = PlanView(
            object: GuardedObject(task), summary: nil, differences: [], reader: nil, user: "alice",
            now: Timestamp(seconds: 0))
        let page = TaskPage(task: task, plan: plan, timeline: "").page
        let markup = page.markup
        #expect(!markup.contains("<script") && markup.contains("&lt;script&gt;") && !markup.contains("\" onclick"))

        let (access, cookie) = try Self.signedIn()
        let answer = await ConsoleServer(visitors: access).answer(
            try Self.request("GET", "/none/a/b", [("Host", access.host), ("Cookie", cookie)]))
        #expect(answer.headers["Cache-Control"] == "no-store")
        let policy = answer.headers["Content-Security-Policy"] ?? ""
        #expect(policy.contains("default-src 'none'") && policy.contains("frame-ancestors 'none'"))
        #expect(!policy.contains("unsafe"))
    }
}
