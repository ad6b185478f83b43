import JSON

extension EscalationMessage {
    /// Half of the 28 KB that Teams allows, because it counts a message in UTF-16.
    private static let maximumTeamsBytes = 14_000

    /// The body for a workflow of Microsoft Teams that posts the cards of a webhook request.
    ///
    /// All text is in `TextRun`s, which have no Markdown, unlike `TextBlock`s and facts. A mention would need an entry in
    /// `msteams.entities`.
    var teams: JSONValue {
        EscalationRoom.body(within: Self.maximumTeamsBytes) { room in
            var card: JSONObject = [
                "$schema": "http://adaptivecards.io/schemas/adaptive-card.json", "type": "AdaptiveCard",
                "version": "1.4",
                "body": .array(EscalationCard(self, room: room).teamsBlocks),
            ]
            card["actions"] = link.map {
                [["type": "Action.OpenUrl", "title": "Open in the console", "url": .string($0)]]
            }
            return [
                "type": "message",
                "attachments": [
                    [
                        "contentType": "application/vnd.microsoft.card.adaptive", "contentUrl": .null,
                        "content": .object(card),
                    ]
                ],
            ]
        }
    }
}

extension EscalationCard {
    fileprivate var teamsBlocks: [JSONValue] {
        func run(_ text: String, _ style: JSONObject = [:]) -> JSONValue {
            var run: JSONObject = ["type": "TextRun", "text": .string(EscalationText.teams(text))]
            for (key, value) in style { run[key] = value }
            return .object(run)
        }
        func block(_ runs: JSONValue..., isClose: Bool = false) -> JSONValue {
            ["type": "RichTextBlock", "spacing": isClose ? "Small" : "Medium", "inlines": .array(runs)]
        }
        let bold: JSONObject = ["weight": "Bolder"]
        var blocks = [
            block(run(title, ["weight": "Bolder", "size": "Medium", "color": isDangerous ? "Attention" : "Default"]))
        ]
        if let message { blocks.append(block(run(message))) }
        blocks += facts.enumerated().map { block(run("\($1.name): ", bold), run($1.value), isClose: $0 > 0) }
        for list in lists {
            if list.lines.count == 1 {
                blocks.append(block(run("\(list.name): ", bold), run(list.lines[0])))
            } else {
                blocks += [block(run("\(list.name):", bold))] + list.lines.map { block(run("• \($0)"), isClose: true) }
            }
        }
        if let command { blocks.append(block(run(command, ["fontType": "Monospace", "size": "Small"]))) }
        return blocks + [block(run(footer, ["isSubtle": true, "size": "Small"]), isClose: true)]
    }
}
