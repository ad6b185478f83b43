import HTML

/// A table, whose rows become cards on a phone.
struct ConsoleTable {
    enum Column {
        /// The name of the row, with its link.
        case title(String)
        case text(String)
        /// It does not wrap: a badge or a time.
        case short(String)
        /// Sentences, or a bar. It has the whole width on a phone.
        case prose(String)
        case number(String)

        fileprivate var look: (name: String, style: String?) {
            switch self {
            case .title(let name): (name, "title")
            case .text(let name): (name, nil)
            case .short(let name): (name, "short")
            case .prose(let name): (name, "prose")
            case .number(let name): (name, "number")
            }
        }
    }

    /// For screen readers.
    var caption: String
    var columns: [Column]
    var rows: [[HTML]]

    var html: HTML {
        let looks = columns.map(\.look)
        let head = looks.map { HTML("th", ["scope": "col", "class": $0.style], HTML($0.name)) }
        let body = rows.map { row in
            HTML("tr", [:], zip(looks, row).map { HTML("td", ["class": $0.style, "data-label": $0.name], $1) })
        }
        return HTML(
            "div", ["class": "table"],
            HTML(
                "table", [:], HTML("caption", ["class": "unseen"], HTML(caption)),
                HTML("thead", [:], HTML("tr", [:], head)), HTML("tbody", [:], body)))
    }
}
