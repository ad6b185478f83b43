import SSHSignature
import Testing

@Suite struct AllowedSignersTests {
    private static let key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHJO7BKkKM5I8m0VXTVJK7uzTD6RvkjcDDPmGQ7J3sDb"
    private static let other = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMcP2dO8uJ4FpSEyGJcVJWF3Z0zUbYFjZ4r3C5Jt3l3B"
    /// 2026-11-21T12:00:00Z.
    private static let now: Int64 = 1_795_262_400

    private func refusal(_ text: String, as principal: String = "alice", at time: Int64 = now) throws -> String? {
        AllowedSigners(text)
            .accepts(try PublicKey(openSSH: Self.key), as: principal, namespace: "plan@interlock.dev", at: time)?
            .description
    }

    @Test(
        "a line lets its principals sign",
        arguments: [
            "alice \(key)", "alice \(key) a comment", "alice\t\(key)", "  alice   \(key)", "alice \(key)\r",
            "bob,alice \(key)", "* \(key)", "a?i* \(key)", "*,!bob \(key)", "\"alice\" \(key)",
            "\"bob b,alice\" \(key)",
            "alice namespaces=\"plan@interlock.dev\" \(key)", "alice namespaces=\"file,plan@*\" \(key)",
            "alice NameSpaces=\"plan@interlock.dev\" \(key)",
            "alice valid-after=\"20261121Z\" \(key)", "alice valid-after=\"202611211200Z\" \(key)",
            "alice valid-before=\"20261121120000Z\" \(key)", "alice valid-before=\"20261122z\" \(key)",
            "alice valid-after=\"20240229Z\",valid-before=\"20280229Z\",namespaces=\"plan@interlock.dev\" \(key)",
            "# a comment\n\n   \n#\nalice \(key)", "broken\nalice \(key)", "alice \(other)\nalice \(key)",
            "alice valid-before=\"20200101Z\" \(key)\nalice \(key)",
            "alice namespaces=\"file\" \(key)\n*,!bob \(key)",
            // As Notepad saves it, and joined with another file.
            "\u{FEFF}alice \(key)\r\n", "bob \(other)\n\u{FEFF}alice \(key)", "bob \(other)\ralice \(key)\r",
        ])
    func accepts(_ text: String) throws {
        #expect(try refusal(text) == nil)
    }

    @Test(
        "a key that may not sign is rejected with the reason",
        arguments: [
            ("", "not among the allowed signers"), ("alice \(other)", "not among the allowed signers"),
            ("#alice \(key)", "not among"), ("bob \(key)", "but not as alice"), ("Alice \(key)", "but not as alice"),
            ("*,!alice \(key)", "but not as alice"), ("alice.,al \(key)", "but not as alice"),
            ("!bob \(key)", "not among"), ("alice namespaces=\"file\" \(key)", "may not sign in the namespace"),
            ("alice namespaces=\"*,!plan@*\" \(key)", "may not sign in the namespace"),
            ("alice valid-after=\"20261121120001Z\" \(key)", "not sign before 2026-11-21T12:00:01Z"),
            ("alice valid-before=\"20261121115959Z\" \(key)", "not sign after 2026-11-21T11:59:59Z"),
            ("alice valid-before=\"20200229Z\" \(key)", "not sign after 2020-02-29T00:00:00Z"),
        ])
    func refuses(_ text: String, _ words: String) throws {
        let refusal = try refusal(text)
        #expect(refusal?.contains(words) == true, "\(refusal ?? "accepted")")
    }

    @Test(
        "an invalid line is ignored and reported with its number and reason",
        arguments: [
            ("alice", "no key after its principals"), (key, "not known"),
            ("alice ssh-ed25519", "kind and its base64"), ("alice ssh-ed25519 AAAA", "ends within"),
            ("alice ssh-ed999 AAAA", "ssh-ed999"), ("alice ssh-dss AAAAB3NzaC1kc3MAAAAA", "too weak"),
            ("alice cert-authority \(key)", "certificate authority"),
            ("alice CERT-AUTHORITY,namespaces=\"plan@interlock.dev\" \(key)", "certificate authority"),
            ("alice namespaces=\"plan@interlock.dev\",cert-authority \(key)", "certificate authority"),
            ("alice namespaces=plan@interlock.dev \(key)", "not in quotes"),
            ("alice namespaces=\"plan@interlock.dev \(key)", "not closed"),
            ("alice namespaces=\"\" \(key)", "allow none"), ("alice namespaces=\"!file\" \(key)", "allow none"),
            ("alice namespaces \(key)", "allow none"), ("alice namespaces=\"a\",namespaces=\"b\" \(key)", "twice"),
            ("alice namespaces=\"a\"b \(key)", "not a comma"), ("alice namespaces=\"a\", \(key)", "not known"),
            ("alice ,namespaces=\"a\" \(key)", "not known"), ("alice no-touch-required \(key)", "no-touch-required"),
            ("alice namespaces=\"a\"", "no key after its options"),
            ("\"alice \(key)", "not closed"), ("al\"ic\"e \(key)", "quote within"),
            ("\"alice\"x \(key)", "closing quote"), ("\"\" \(key)", "has no principal"),
            (", \(key)", "has no principal"),
            ("!alice \(key)", "has no principal"), ("alice \(key)\0", "zero byte"),
            ("alice,\(String(repeating: "a", count: 1_100)) \(key)", "has no principal"),
            ("alice\u{A0} \(key)", "U+A0 in its principals"), ("al\u{200B}ice \(key)", "U+200B in its principals"),
            ("\u{201C}alice\u{201D} \(key)", "U+201C in its principals"),
        ])
    func reportsProblems(_ line: String, _ words: String) throws {
        let signers = AllowedSigners("# first\n\(line)\n")
        #expect(signers.isEmpty)
        #expect(signers.problems.count == 1)
        #expect(signers.problems.first?.line == 2)
        #expect(signers.problems.first?.description.contains(words) == true, "\(signers.problems)")
        #expect(try refusal(line) != nil)
    }

    @Test("a line that hides the previous one on a terminal allows no signature")
    func refusesHiddenLines() throws {
        let text = "bob \(Self.other)\ralice \(Self.key)\n"
        #expect(
            AllowedSigners(text).problems.map(\.description) == [
                "line 1: contains a carriage return; end every line with a line feed"
            ])
        #expect(try refusal(text) != nil)
    }

    @Test(
        "a time that is not one, or not in UTC, makes its line useless",
        arguments: [
            ("valid-after=\"20261121\"", "without Z"), ("valid-before=\"20271121\"", "without Z"),
            ("valid-before=\"20271121UTC\"", "without Z"), ("valid-after=\"2026-11-21Z\"", "not a time"),
            ("valid-after=\"20261321Z\"", "not a time"), ("valid-after=\"20260001Z\"", "not a time"),
            ("valid-after=\"20260230Z\"", "not a time"), ("valid-after=\"20250229Z\"", "not a time"),
            ("valid-after=\"19000229Z\"", "not a time"), ("valid-after=\"2026112124Z\"", "not a time"),
            ("valid-after=\"202611212400Z\"", "not a time"), ("valid-after=\"20261121120060Z\"", "not a time"),
            ("valid-after=\"Z\"", "not a time"), ("valid-after=\"\"", "without a time"),
            ("valid-after", "without a time"), ("valid-after=\"19700101Z\"", "not a time"),
            ("valid-after=\"２０２６１１２１Z\"", "not a time"),
            ("valid-after=\"20261121Z\",valid-after=\"20261121Z\"", "twice"),
            ("valid-before=\"20261121Z\",valid-before=\"20271121Z\"", "twice"),
            ("valid-after=\"20271121Z\",valid-before=\"20261121Z\"", "before it begins"),
            ("valid-after=\"20261121Z\",valid-before=\"20261121Z\"", "before it begins"),
        ])
    func refusesTimes(_ options: String, _ words: String) throws {
        try reportsProblems("alice \(options) \(Self.key)", words)
    }

    @Test("no key may sign for an empty name, whatever the pattern")
    func refusesEmptyPrincipals() throws {
        #expect(try refusal("* \(Self.key)", as: "") != nil)
    }

    @Test("principals are compared by bytes, so look-alikes differ")
    func comparesBytes() throws {
        #expect(try refusal("caf\u{E9} \(Self.key)", as: "caf\u{E9}") == nil)
        #expect(try refusal("caf\u{E9} \(Self.key)", as: "cafe\u{301}") != nil)
        #expect(try refusal("alice \(Self.key)", as: "\u{430}lice") != nil)
    }

    @Test("times hold to the second, at both ends")
    func holdsToTimes() throws {
        let line = "alice valid-after=\"20261121120000Z\",valid-before=\"20261121120010Z\" \(Self.key)"
        for (second, isValid) in [(-1, false), (0, true), (10, true), (11, false)] as [(Int64, Bool)] {
            #expect(try (refusal(line, at: Self.now + second) == nil) == isValid)
        }
    }

    @Test("a text that is too long is not used at all")
    func refusesLongTexts() throws {
        let text = "alice \(Self.key)\n" + String(repeating: "#\n", count: 600_000)
        #expect(AllowedSigners(text).problems.map(\.line) == [0])
        #expect(try refusal(text) != nil)
    }

    @Test("problems are listed up to a bound")
    func boundsProblems() {
        #expect(AllowedSigners(String(repeating: "x\n", count: 10_000)).problems.count == 64)
    }
}
