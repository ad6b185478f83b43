import HTML
import HTTPServer
import InterlockAPI
import InterlockClient

/// What stands around each page: where the reader is, who they are, and what changes the meaning of all pages.
struct ConsoleFrame: Sendable {
    var cluster: String
    var caller: Caller
    var namespaces: NamespaceMenu
    /// The names of halted policies.
    var halted: [String] = []
    /// Why what the pages show may be out of date, or approvals do not count.
    var warnings: [String] = []
    var search: String?

    /// A phone has tabs for the first sections, and a menu for the others.
    private static let phoneTabs: Int = 4

    private static let sections: [(section: ConsoleSection, title: String, icon: Icon)] = [
        (.approvals, "Approvals", .approvals), (.tasks, "Tasks", .tasks), (.pools, "Pools", .pools),
        (.money, "Cost", .money), (.agents, "Agents", .agents), (.policies, "Policies", .policies),
        (.writes, "Writes", .writes), (.schedules, "Schedules", .schedules), (.activity, "Activity", .activity),
    ]

    func response(with page: ConsolePage) -> HTTPServer.Response {
        let halt = HTML([
            HTML("strong", [:], "Changes are halted"), " by \(halted.joined(separator: ", ")). ",
            ConsoleParts.link("View the halt", to: ConsoleSection.halt.path),
        ])
        let notices =
            (halted.isEmpty || page.section == .halt ? [] : [ConsoleParts.notice(.danger, halt)])
            + warnings.map { ConsoleParts.notice(.wait, HTML($0)) }
        let offline = ConsoleParts.notice(.wait, "The console is not responding, so this page may be out of date.")
        let body = [
            HTML("a", ["class": "skip", "href": "#main"], "Skip to content"), top(at: page.section),
            navigation(page), Self.main(page, notices: notices, isLive: page.status == 200),
            HTML("div", ["id": "offline", "role": "alert", "hidden": ""], offline),
        ]
        return Self.response(page.status, document: Self.document(title: page.title, body: body))
    }

    /// For a visitor who is not signed in, and where the cluster does not answer.
    static func response(without page: ConsolePage) -> HTTPServer.Response {
        let body = [HTML("header", ["class": "top"], brand), main(page, notices: [], isLive: false)]
        return response(
            page.status, document: document(title: page.title, body: [HTML("div", ["class": "alone"], body)]))
    }

    private static var brand: HTML {
        HTML(
            "a", ["class": "brand", "href": "/"],
            HTML("img", ["src": ConsoleFile.icon.address, "alt": "", "width": "26", "height": "26"]),
            HTML("span", [:], "Interlock"))
    }

    private func top(at section: ConsoleSection?) -> HTML {
        // Every user has that group.
        let groups = caller.groups.filter { $0 != "system:authenticated" }.joined(separator: ", ")
        return HTML(
            "header", ["class": "top"], Self.brand,
            HTML("p", ["class": "cluster"], HTML("span", [:], "Cluster"), HTML("strong", [:], HTML(cluster))),
            namespaces.html(at: section ?? .approvals),
            HTML(
                "form", ["class": "search", "role": "search", "method": "get", "action": ConsoleSection.search.path],
                Icon.search.html,
                HTML(
                    "input",
                    [
                        "type": "search", "name": "q", "value": search, "placeholder": "Search",
                        "aria-label": "Search tasks, pools, agents and policies",
                    ])),
            HTML("p", ["class": "who"], HTML("strong", [:], HTML(caller.user)), HTML("span", [:], HTML(groups))),
            HTML(
                "a", ["class": halted.isEmpty ? "button stop" : "button harmful", "href": ConsoleSection.halt.path],
                Icon.halt.html, halted.isEmpty ? "Halt" : "Halted"))
    }

    private func navigation(_ page: ConsolePage) -> HTML {
        let waiting = HTML(
            "span", ["id": "waiting", "hidden": (page.waiting ?? 0) > 0 ? nil : ""],
            HTML(page.waiting?.groupedText ?? ""))
        let links = Self.sections.map { section, title, icon in
            HTML(
                "a", ["href": section.path, "aria-current": section == page.section ? "page" : nil], icon.html,
                HTML(title), section == .approvals ? HTML([" ", waiting]) : "")
        }
        let items = links.enumerated().map { HTML("li", ["class": $0 < Self.phoneTabs ? nil : "wide-only"], $1) }
        let isInMenu = Self.sections.dropFirst(Self.phoneTabs).contains { $0.section == page.section }
        let menu = HTML(
            "details", ["class": "overflow"],
            HTML("summary", ["class": isInMenu ? "current" : nil], Icon.more.html, "More"),
            HTML("div", [:], Array(links.dropFirst(Self.phoneTabs))))
        return HTML(
            "nav", ["class": "sections", "aria-label": "Pages"],
            HTML("ul", [:], items + [HTML("li", ["class": "narrow-only"], menu)]), HTML("p", ["id": "updated"]))
    }

    private static func main(_ page: ConsolePage, notices: [HTML], isLive: Bool) -> HTML {
        let heading = HTML(
            "div", ["class": "heading", "id": "heading"],
            HTML(
                "div", [:], page.above.isEmpty ? "" : HTML("div", ["class": "above"], page.above),
                HTML(
                    "h1",
                    [
                        "class": page.impact == .destructive ? "destructive" : nil,
                        "data-fact": page.impact == nil ? "Title" : "Change",
                    ], HTML(page.title)),
                page.below.map { HTML("div", ["class": "below"], $0) } ?? ""),
            page.tools.isEmpty ? "" : ConsoleParts.inline(page.tools))
        return HTML(
            "main",
            [
                "id": "main", "tabindex": "-1", "data-live": isLive ? "" : nil, "data-binding": page.binding,
                "data-waiting": page.waiting?.groupedText,
            ], notices + [heading] + page.content)
    }

    private static func document(title: String, body: [HTML]) -> String {
        HTML.document(
            [
                HTML("meta", ["charset": "utf-8"]),
                HTML("meta", ["name": "viewport", "content": "width=device-width, initial-scale=1"]),
                HTML.title("\(title) · Interlock"), HTML("link", ["rel": "icon", "href": ConsoleFile.icon.address]),
                HTML("link", ["rel": "stylesheet", "href": ConsoleFile.style.address]),
                HTML("script", ["src": ConsoleFile.script.address, "defer": ""]),
            ], body)
    }

    /// The content policy lets a page load only this console's own files, and no other page show it in a frame.
    static func response(_ status: Int, document: String, type: String = "text/html") -> HTTPServer.Response {
        HTTPServer.Response(
            status: status,
            headers: [
                "Content-Type": .init("\(type); charset=utf-8"), "Cache-Control": "no-store",
                "Content-Security-Policy":
                    "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
                "X-Content-Type-Options": "nosniff", "Referrer-Policy": "same-origin",
                "Cross-Origin-Opener-Policy": "same-origin", "Cross-Origin-Resource-Policy": "same-origin",
            ], body: .bytes(Array(document.utf8)))
    }
}
