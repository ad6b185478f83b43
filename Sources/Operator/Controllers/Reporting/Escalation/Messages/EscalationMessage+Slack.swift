import JSON
import Summaries

extension EscalationMessage {
    /// Slack documents limits for each block, and also refuses blocks of more than about 13,000 characters in all.
    private static let maximumSlackBytes = 12_000

    /// The body for Slack's incoming webhooks and compatible ones.
    ///
    /// Text from users is in `plain_text`, which has no links or mentions. `text` is for notifications. Its control
    /// characters are escaped, because some receivers read it as markup.
    var slack: JSONValue {
        EscalationRoom.body(within: Self.maximumSlackBytes) { room in
            let card = EscalationCard(self, room: room)
            let gist = [summary?.sentence, summary?.cost?.text, card.message].compactMap(\.self).joined(separator: "; ")
            return [
                "text": .string(EscalationText.slack("\(card.subject) - \(gist)", limit: min(500, 2 * room.bytes))),
                "mrkdwn": false, "link_names": false, "parse": "none", "unfurl_links": false, "unfurl_media": false,
                "blocks": .array(card.slackBlocks(link: link)),
            ]
        }
    }
}

extension EscalationCard {
    private static let maximumHeader = 150
    private static let maximumSection = 3_000

    fileprivate func slackBlocks(link: String?) -> [JSONValue] {
        func plain(_ text: String) -> JSONValue { ["type": "plain_text", "emoji": false, "text": .string(text)] }
        func section(_ text: String) -> JSONValue { ["type": "section", "text": plain(text)] }
        let mark = isDangerous ? "⚠️ " : ""
        let header = mark + EscalationText.plain(title, limit: Self.maximumHeader - mark.utf8.count)
        var blocks: [JSONValue] = [["type": "header", "text": plain(header)]]
        if header != mark + title { blocks.append(section(title)) }
        if let message { blocks.append(section(message)) }
        if !facts.isEmpty {
            blocks.append(["type": "section", "fields": .array(facts.map { plain("\($0.name): \($0.value)") })])
        }
        blocks += lists.flatMap(Self.paragraphs).map(section)
        if let link {
            // Not a button: Slack marks a click on one as failed, unless the app has a server that answers it.
            let text: JSONValue = [
                "type": "mrkdwn", "verbatim": true, "text": .string("*<\(link)|Open in the console>*"),
            ]
            blocks.append(["type": "section", "text": text])
        }
        if let command { blocks.append(section("$ \(command)")) }
        return blocks + [["type": "context", "elements": [plain(footer)]]]
    }

    /// The list in parts that each fit into a section.
    private static func paragraphs(of list: List) -> [String] {
        guard list.lines.count > 1 else { return list.lines.map { "\(list.name): \($0)" } }
        var paragraphs = ["\(list.name):"]
        for line in list.lines.map({ "• \($0)" }) {
            if paragraphs[paragraphs.count - 1].utf8.count + line.utf8.count < maximumSection {
                paragraphs[paragraphs.count - 1] += "\n" + line
            } else {
                paragraphs.append(line)
            }
        }
        return paragraphs
    }
}
