import Differences
import HTML

/// A difference as a part of a page.
///
/// The style draws the marks, the indentation and the bar of a text. So no text can imitate them, and a line costs few bytes.
enum DifferenceView {
    private typealias Line = ChangeDifference.Line

    /// The deepest level for which the style has a class.
    private static let deepest = 12
    /// More unchanged lines are only counted.
    private static let mostUnchanged = 200

    static func html(_ difference: ChangeDifference) -> HTML {
        let tone = difference.isVerified ? "tone-wait" : "tone-danger"
        let gap = difference.gapText.map { HTML("p", ["class": "difference-gap \(tone)"], HTML($0)) }
        guard difference.hasChanges else { return gap ?? HTML("p", ["class": "difference-none"], "No changes.") }
        return HTML([gap ?? "", HTML("div", ["class": "difference"], difference.sections.map(html))])
    }

    private static func html(_ section: ChangeDifference.Section) -> HTML {
        guard let fold = section.fold else { return runs(of: section.lines) }
        if fold == .unchanged, section.lines.count > mostUnchanged {
            return HTML("p", ["class": "left-out"], HTML(section.title))
        }
        return HTML("details", [:], HTML("summary", [:], HTML(section.title)), runs(of: section.lines))
    }

    /// Lines of one kind and depth share an element.
    private static func runs(of lines: ArraySlice<Line>) -> HTML {
        var runs: [HTML] = []
        var rest = lines
        while let first = rest.first {
            let run = rest.prefix { $0.mark == first.mark && $0.depth == first.depth && $0.isText == first.isText }
            let classes = "run is-\(first.mark) depth-\(min(first.depth, deepest))" + (first.isText ? " text" : "")
            let spoken = first.mark == .same ? "" : HTML("span", ["class": "unseen"], HTML("\(first.mark):" as String))
            runs.append(HTML("div", ["class": classes], [spoken] + run.map(html)))
            rest = rest[run.endIndex...]
        }
        return HTML(runs)
    }

    private static func html(_ line: Line) -> HTML {
        let indentation = HTML(String(repeating: " ", count: max(0, line.depth - deepest)))
        return HTML("p", [:], [indentation] + line.pieces.map(html))
    }

    private static func html(_ piece: ChangeDifference.Piece) -> HTML {
        let text = HTML(piece.text)
        if piece.kind == .remark { return HTML("em", [:], text) }
        let shown = piece.kind == .sign ? HTML("mark", [:], text) : text
        return switch piece.side {
        case nil: shown
        case .before: HTML("del", [:], shown)
        case .after: HTML("ins", [:], shown)
        }
    }
}
