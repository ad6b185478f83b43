import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite struct PlanStatementTests {
    static let digest = "sha256:" + String(repeating: "0123456789abcdef", count: 4)
    static let task = "7c9a7f2e-0000-4000-8000-0123456789ab"
    static let line = """
        {"apiVersion":"interlock.dev/v1alpha1","decision":"Approve","digest":"\(digest)",\
        "expires":"2026-11-21T16:00:00Z","justification":"INC-4211, agreed","kind":"ApprovalStatement",\
        "principal":"alice@example.com","task":"\(task)","time":"2026-11-21T12:00:00Z"}
        """

    static func statement(
        answer: ApprovalAnswer = .approve, principal: String = "alice@example.com",
        justification: String = "INC-4211, agreed", time: String = "2026-11-21T12:00:00Z",
        expires: String = "2026-11-21T16:00:00Z"
    ) throws -> PlanStatement {
        try PlanStatement(
            answer: answer, digest: digest, principal: principal, justification: justification, task: task,
            time: try #require(Timestamp(parsing: time)), expires: try #require(Timestamp(parsing: expires)))
    }

    @Test("a statement is one canonical line, and is parsed from it")
    func writesAndReads() throws {
        let statement = try Self.statement()
        #expect(statement.text == Self.line)
        #expect(try PlanStatement(Self.line) == statement)
        let names = try Self.statement(answer: .deny, justification: "\"nö\" \\ 😀, 1 < 2")
        #expect(try PlanStatement(names.text) == names)
    }

    @Test("times are cut to whole seconds, so that each statement has one text")
    func cutsTimes() throws {
        let statement = try Self.statement(time: "2026-11-21T12:00:00.999Z", expires: "2026-11-21T16:00:00.5Z")
        #expect(statement.text == Self.line)
    }

    private static func changed(_ part: String, _ replacement: String) -> String {
        line.replacing(part, with: replacement)
    }

    @Test(
        "a line that is not exactly a statement is rejected with a message",
        arguments: [
            ("", "does not begin with a JSON statement"), ("{}", "is missing the field apiVersion"),
            ("[]", "a JSON object"),
            ("approve 0123456789ab", "does not begin with a JSON statement"), (line + " ", "canonical"),
            (" " + line, "canonical"), (line + "\r", "canonical"),
            (line + line, "does not begin with a JSON statement"),
            (changed("\",\"", "\", \""), "canonical"), (changed("agreed", "\\u0061greed"), "canonical"),
            (changed("INC-4211, agreed", "a\\/b"), "canonical"),
            (
                changed(",\"kind\":\"ApprovalStatement\"", "").replacing("}", with: ",\"kind\":\"ApprovalStatement\"}"),
                "canonical"
            ),
            (changed("\"time\"", "\"Time\""), "is missing the field time"),
            (changed("}", ",\"x\":\"\"}"), "has fields other than"),
            (changed("}", ",\"time\":\"2026-11-21T12:00:00Z\"}"), "occurs twice"),
            (changed("\"Approve\"", "\"approve\""), "other than Approve or Deny"),
            (changed("\"Approve\"", "\"BreakGlass\""), "other than Approve or Deny"),
            (changed("\"Approve\"", "true"), "is missing the field decision, or its value is not a string"),
            (changed("\"Approve\"", "null"), "or its value is not a string"),
            (changed("\"Approve\"", "{}"), "or its value is not a string"),
            (changed("v1alpha1", "v1"), "not of kind"), (changed("ApprovalStatement", "Approval"), "not of kind"),
            (changed("sha256:", ""), "full digest"), (changed("sha256:", "sha512:"), "full digest"),
            (changed("cdef\",\"ex", "\",\"ex"), "full digest"), (changed("89abcdef", "89ABCDEF"), "full digest"),
            (changed("cdef\",\"ex", "cdef0\",\"ex"), "full digest"),
            (changed("alice@example.com", ""), "principal"), (changed("alice", "ali\u{200B}ce"), "principal"),
            (changed("alice", "ali\u{202E}ce"), "principal"), (changed("alice", "ali\\nce"), "principal"),
            (changed("alice@example.com", String(repeating: "a", count: 254)), "principal"),
            (changed("agreed", "agreed\\n"), "justification"), (changed("agreed", "\\u001b[2J"), "justification"),
            (changed("agreed", String(repeating: "a", count: 1_100)), "justification"),
            (changed("agreed", String(repeating: "a", count: 5_000)), "longer than 4096"),
            (changed(task, ""), "UID"), (changed(task, "7c9a 7f2e"), "UID"), (changed(task, "7c9a7f2é"), "UID"),
            (changed(task, String(repeating: "7", count: 65)), "UID"),
        ])
    func refuses(_ line: String, _ words: String) throws {
        let rejection = #expect(throws: StatementError.self) { try PlanStatement(line) }
        #expect(rejection?.cause == .form)
        #expect(rejection?.description.contains(words) == true, "\(rejection?.description ?? "")")
    }

    @Test(
        "a time in another form, or out of order, is rejected",
        arguments: [
            ("12:00:00Z", "12:00:00", "time that is not in the format"),
            ("12:00:00Z", "12:00:00+00:00", "not in the format"),
            ("12:00:00Z", "13:00:00+01:00", "not in the format"), ("12:00:00Z", "12:00:00.0Z", "not in the format"),
            ("12:00:00Z", "12:00:00z", "not in the format"), ("12:00:00Z", "12:00Z", "not in the format"),
            ("12:00:00Z", "24:00:00Z", "not in the format"), ("12:00:00Z", "", "not in the format"),
            ("21T16:00:00Z", "31T16:00:00Z", "expires that is not in the format"),
            ("16:00:00Z", "12:00:00Z", "expires before"), ("16:00:00Z", "11:59:59Z", "expires before"),
            ("21T16:00:00Z", "28T12:00:01Z", "more than 7 days"), ("2026-11-21T16", "9999-11-21T16", "7 days"),
        ])
    func refusesTimes(_ part: String, _ replacement: String, _ words: String) throws {
        try refuses(Self.changed(part, replacement), words)
    }

    @Test("statements that only look alike are different")
    func comparesBytes() throws {
        let (composed, decomposed) = ("caf\u{E9}", "cafe\u{301}")
        #expect(composed == decomposed)
        #expect(try Self.statement(principal: composed) != Self.statement(principal: decomposed))
    }
}
