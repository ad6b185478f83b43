import HTML
import InterlockAPI

/// The part of a long list that one page shows.
struct Paging: Sendable {
    static let name: String = "from"
    /// More would make a page slow on a bad line.
    static let size: Int = 50

    let range: Range<Int>
    private let total: Int
    private let address: PageAddress

    /// A list can become shorter while it is read; a page past its end shows the last one.
    init(total: Int, at address: PageAddress) {
        let asked = max(0, address[Self.name].flatMap { Int($0) } ?? 0)
        let first = asked < total ? asked : max(0, total - 1) / Self.size * Self.size
        range = first..<min(total, first + Self.size)
        self.total = total
        self.address = address
    }

    /// Empty if everything is on one page.
    var html: HTML {
        guard range.count < total else { return "" }
        func link(_ title: String, to first: Int, rel: String) -> HTML {
            let next = address.with(Self.name, first > 0 ? String(first) : nil)
            return HTML("a", ["class": "button", "href": next.text, "rel": rel], HTML(title))
        }
        return HTML(
            "nav", ["class": "pager", "aria-label": "Paging"],
            HTML(
                "p", [:],
                "\((range.lowerBound + 1).groupedText) to \(range.upperBound.groupedText) of \(total.groupedText)"),
            HTML(
                "div", ["class": "inline"],
                range.lowerBound > 0 ? link("Previous", to: range.lowerBound - Self.size, rel: "prev") : "",
                range.upperBound < total ? link("Next", to: range.upperBound, rel: "next") : ""))
    }
}
