import HTML
import InterlockAPI

/// The part of a long list that one page shows.
struct Paging: Sendable {
    static let name: String = "from"
    /// More would make a page slow on a bad line.
    static let size: Int = 50

    let range: Range<Int>
    private let total: Int
    /// Whether the list continues beyond `total`.
    private let isPartial: Bool
    private let address: PageAddress

    /// A list can become shorter while it is read; a page past its end shows the last one.
    init(total: Int, isPartial: Bool = false, at address: PageAddress) {
        let asked = Self.first(at: address)
        let first = asked < total ? asked : max(0, total - 1) / Self.size * Self.size
        range = first..<min(total, first + Self.size)
        self.total = total
        self.isPartial = isPartial
        self.address = address
    }

    /// The index of the first row that the address requests.
    static func first(at address: PageAddress) -> Int { max(0, address[name].flatMap { Int($0) } ?? 0) }

    /// Empty if everything is on one page.
    var html: HTML {
        guard range.count < total else { return "" }
        func link(_ title: String, to first: Int, rel: String) -> HTML {
            let next = address.with(Self.name, first > 0 ? String(first) : nil)
            return HTML("a", ["class": "button", "href": next.text, "rel": rel], HTML(title))
        }
        let count = (isPartial ? "at least " : "") + total.groupedText
        return HTML(
            "nav", ["class": "pager", "aria-label": "Paging"],
            HTML(
                "p", [:],
                "\((range.lowerBound + 1).groupedText) to \(range.upperBound.groupedText) of \(count)"),
            HTML(
                "div", ["class": "inline"],
                range.lowerBound > 0 ? link("Previous", to: range.lowerBound - Self.size, rel: "prev") : "",
                range.upperBound < total ? link("Next", to: range.upperBound, rel: "next") : ""))
    }
}
