import HTML

/// Forms get their token when the page is written, so no page can forget it.
enum ConsoleForm {
    @TaskLocal static var token = ""

    /// A form that changes something.
    ///
    /// - Parameters:
    ///   - next: the page that shows the result.
    ///   - isBound: whether it decides on what the page shows. The script disables it when the page's `binding` changes.
    static func form(
        _ action: String, next: String, values: KeyValuePairs<String, String> = [:], isBound: Bool = false,
        _ content: [HTML]
    ) -> HTML {
        let hidden = ([("token", token), ("next", next)] + values.map { ($0, $1) }).map(hidden)
        return HTML(
            "form", ["class": "fields", "method": "post", "action": action, "data-bound": isBound ? "" : nil],
            hidden + (isBound ? [outdated(next)] : []) + content)
    }

    /// The script shows it, and fills in the facts that differ.
    private static func outdated(_ address: String) -> HTML {
        HTML(
            "div", ["class": "changed", "role": "alert", "hidden": ""],
            ConsoleParts.notice(
                .danger,
                HTML("strong", [:], "This changed while you were reading. The page still shows the previous version."),
                HTML("div", ["class": "changed-facts"]), ConsoleParts.link("Load the current version", to: address)))
    }

    static func reason(_ label: String) -> HTML {
        HTML(
            "label", [:], HTML(label),
            HTML("textarea", ["id": "reason", "name": "reason", "rows": "2", "required": "", "maxlength": "1000"]))
    }

    /// A form that narrows a list. It keeps the values of the address that it has no field for.
    ///
    /// On a phone it is collapsed, so that the list is the first thing on the screen.
    ///
    /// - Parameter tabs: further choices, which collapse with the form.
    static func filters(at address: PageAddress, _ fields: [Filter], tabs: HTML = "") -> HTML {
        let own = Set(fields.map(\.name) + [Paging.name])
        let kept = address.query.filter { !own.contains($0.key) }.sorted { $0.key < $1.key }.map(hidden)
        let form = HTML(
            "form", ["class": "filters", "method": "get", "action": address.path],
            kept + fields.map { $0.html(value: address[$0.name]) } + [HTML("button", [:], "Filter")])
        let active = address.query.keys.count { $0 != Paging.name }
        return HTML(
            "details", ["class": "filter-panel"],
            HTML("summary", ["class": "button"], active > 0 ? "Filters (\(active) active)" : "Filters", Icon.down.html),
            HTML("div", [:], form, tabs))
    }

    struct Filter {
        var name: String
        var label: String
        /// The first is the default, with the value "". Empty for a field of free text.
        var choices: [(value: String, title: String)] = []

        fileprivate func html(value: String?) -> HTML {
            let options = choices.map { choice in
                HTML(
                    "option", ["value": choice.value, "selected": choice.value == value ? "" : nil], HTML(choice.title))
            }
            return HTML(
                "label", [:], HTML(label),
                choices.isEmpty
                    ? HTML("input", ["type": "search", "name": name, "value": value])
                    : HTML("select", ["name": name], options))
        }
    }

    private static func hidden(name: String, value: String) -> HTML {
        HTML("input", ["type": "hidden", "name": name, "value": value])
    }
}
