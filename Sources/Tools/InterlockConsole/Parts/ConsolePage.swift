import HTML
import InterlockAPI

/// One page, without the frame that all pages have.
struct ConsolePage: Sendable {
    var title: String
    var section: ConsoleSection?
    /// Above the title: what kind of object it is, and its state.
    var above: [HTML] = []
    /// Below the title.
    var below: HTML?
    /// Beside the title: buttons and choices.
    var tools: [HTML] = []
    var content: [HTML]
    /// What the page's bound forms decide on, such as the digest of a plan.
    var binding: String?
    /// The number of things that wait for people, if this page has counted them.
    var waiting: Int?
    var status: Int = 200
    /// Set if the title is a change that Interlock computed.
    var impact: Impact?

    /// In place of what the user may not read.
    static func refusal(_ message: String, in section: ConsoleSection?) -> ConsolePage {
        ConsolePage(
            title: "Access denied", section: section, content: [ConsoleParts.notice(.wait, HTML(message))],
            status: 403)
    }

    /// - Parameter more: what helps the reader to go on.
    static func error(_ status: Int, _ message: String, more: [HTML] = []) -> ConsolePage {
        let notice = HTML("div", ["role": "alert"], ConsoleParts.notice(.danger, HTML(message)))
        let title = status == 404 ? "Not found" : "Request failed"
        return ConsolePage(title: title, section: nil, content: [notice] + more, status: status)
    }
}
