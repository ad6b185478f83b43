import HTML
import InterlockClient

/// Says which namespaces the pages show, and offers others.
struct NamespaceMenu: Sendable {
    /// Nil for all that the visitor may read.
    var chosen: String?
    var readable: ReadableNamespaces
    var offered: [String]

    func html(at section: ConsoleSection) -> HTML {
        let all = readable == .all ? "All namespaces" : "My namespaces"
        let links = ([nil] + offered).map { (name: String?) in
            HTML(
                "li", [:],
                HTML(
                    "a",
                    ["href": "\(section.path)?namespace=\(name ?? "")", "aria-current": name == chosen ? "true" : nil],
                    HTML(name ?? all)))
        }
        let other = HTML(
            "form", ["method": "get", "action": section.path],
            HTML(
                "input",
                ["name": "namespace", "maxlength": "63", "placeholder": "Other namespace", "aria-label": "Namespace"]),
            HTML("button", [:], "Show"))
        return HTML(
            "details", ["class": "menu"],
            HTML("summary", ["class": "button"], HTML("span", [:], HTML(chosen ?? all)), Icon.down.html),
            HTML("div", [:], HTML("ul", [:], links), other))
    }
}
