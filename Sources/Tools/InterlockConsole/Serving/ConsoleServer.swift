import Evidence
import HTML
import HTTPServer
import InterlockClient
import KubeCore
import KubeRuntime

/// Serves the pages of the console. Each request reads the cluster with the visitor's rights; nothing is kept between requests.
struct ConsoleServer: Sendable {
    private static let mostNewSearches: Int = 3

    let visitors: any ConsoleVisitors
    /// Only for somebody who can read its folder.
    var journal: JournalFolder?
    /// The name in the frame; nil for the API server's host.
    var cluster: String?

    func answer(_ request: HTTPServer.Request) async -> HTTPServer.Response {
        if let answer = request.probeAnswer { return answer }
        guard ["GET", "HEAD", "POST"].contains(request.method) else {
            var response = Self.error(405, "The console accepts only GET, HEAD and POST requests.")
            response.headers["Allow"] = "GET, HEAD, POST"
            return response
        }
        let form = request.method == "POST" ? FormData.fields(of: request.body) : [:]
        if request.method == "POST", request.path == "/sign-in", let access = visitors as? ConsoleAccess {
            return signIn(access, request, form)
        }
        if let file = ConsoleFile.response(to: request.path) { return file }
        if let problem = visitors.problem(with: request, form) {
            // Another site must not be able to put its text on a page of the console.
            let more = request.headers["Origin"] == visitors.origin ? Self.wayBack(from: form) : []
            return ConsoleFrame.response(without: .error(problem.status, problem.message, more: more))
        }
        do {
            return try await visitors.withSession(of: request) { session in
                guard request.method == "POST" else { return try await page(request, session) }
                try await ConsoleActions(session: session).perform(request.path, form)
                // The browser shows the result as a page of its own, so that a reload repeats nothing.
                return HTTPServer.Response(status: 303, headers: ["Location": .init(Self.next(form["next"]))])
            }
        } catch {
            let failure = ClientError(error)
            return ConsoleFrame.response(
                without: .error(Self.status(of: failure.kind), failure.message, more: Self.wayBack(from: form)))
        }
    }

    /// A proxy signs the visitor in again after 401.
    private static func status(of kind: ClientError.Kind) -> Int {
        switch kind {
        case .invalid: 400
        case .unauthenticated: 401
        case .forbidden: 403
        case .notFound: 404
        case .conflict: 409
        case .failed: 500
        case .unreachable: 502
        }
    }

    private static func error(_ status: Int, _ message: String) -> HTTPServer.Response {
        ConsoleFrame.response(without: .error(status, message))
    }

    private func page(_ request: HTTPServer.Request, _ session: ClusterSession) async throws -> HTTPServer.Response {
        guard let choice = NamespaceChoice(request) else { return Self.error(400, NamespaceName.problem) }
        var readable =
            if let names = choice.remembered { ReadableNamespaces.only(names) } else {
                try await session.readableNamespaces()
            }
        var response = try await page(request, session, choice, readable: readable)
        // A role may have gone since its namespace was found. That must not hide the other namespaces.
        for _ in 0..<Self.mostNewSearches where response.status == 403 && choice.name == nil {
            let found = try await session.readableNamespaces()
            guard found != readable else { break }
            readable = found
            response = try await page(request, session, choice, readable: readable)
        }
        return response
    }

    private func page(
        _ request: HTTPServer.Request, _ session: ClusterSession, _ choice: NamespaceChoice,
        readable: ReadableNamespaces
    ) async throws -> HTTPServer.Response {
        let query = request.query.filter { $0.name != "namespace" }.map { ($0.name, $0.value) }
        let visit = ConsoleVisit(
            session: session, caller: try await session.caller(),
            address: PageAddress(request.path, query: Dictionary(query) { first, _ in first }),
            namespaces: choice.name.map { .only([$0]) } ?? readable, policies: try await session.policies(),
            journal: journal, now: .systemNow())
        switch try await visit.ifAllowed({ try await ConsoleRoutes.document(visit) }) {
        case .success(let document): if let document { return document }
        case .failure(let refusal): return Self.error(403, refusal.message)
        }
        let page = try await ConsoleForm.$token.withValue(visitors.formToken(for: request)) {
            try await visit.ifAllowed { try await ConsoleRoutes.page(visit) }
        }
        let frame = try await ConsoleFrame.read(visit, cluster: cluster, chosen: choice.name, readable: readable)
        var response =
            switch page {
            case .success(let page): frame.response(with: page)
            case .failure(let refusal):
                frame.response(with: .refusal(refusal.message, in: ConsoleSection(rawValue: request.path)))
            }
        if let cookie = choice.header(readable: readable) { response.headers["Set-Cookie"] = .init(cookie) }
        return response
    }

    /// Only pages of this console.
    private static func next(_ path: String?) -> String {
        guard let path, WebAddress.isOwnPath(path) else { return "/" }
        return path
    }

    /// After a form that failed: what the visitor wrote, and a link to the page as it is now.
    private static func wayBack(from form: [String: String]) -> [HTML] {
        guard !form.isEmpty else { return [] }
        // With the digest that was read, the page says what has changed since.
        let address = PageAddress(next(form["next"]), query: ["plan": form["digest"] ?? ""])
        let reason = form["reason"] ?? ""
        return [
            reason.isEmpty
                ? "" : ConsoleParts.card("The reason you entered", [HTML("p", ["class": "said"], HTML(reason))]),
            HTML("p", [:], HTML("a", ["class": "button primary", "href": address.text], "Back to the current page")),
        ]
    }

    /// The answer loads the first page itself: browsers send no strict cookie after a redirect from a file.
    private func signIn(
        _ access: ConsoleAccess, _ request: HTTPServer.Request, _ form: [String: String]
    ) -> HTTPServer.Response {
        guard request.headers["Host"] == access.host, let cookie = access.open(with: form["code"] ?? "") else {
            return Self.error(
                401,
                "This sign-in code is invalid or has already been used. Restart interlock console to get a new one.")
        }
        let head = [
            HTML("meta", ["charset": "utf-8"]), HTML("meta", ["http-equiv": "refresh", "content": "0;url=/"]),
            HTML.title("Interlock"),
        ]
        var response = ConsoleFrame.response(
            200, document: HTML.document(head, [HTML("p", [:], HTML("a", ["href": "/"], "Open the console"))]))
        response.headers["Set-Cookie"] = .init(cookie)
        return response
    }
}
