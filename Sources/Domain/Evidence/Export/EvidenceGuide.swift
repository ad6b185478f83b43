import Text

/// `README.txt` of an export: how to verify it.
enum EvidenceGuide {
    static let path = "README.txt"
    /// The digests of `body` in earlier versions. Add one when you change it, so that existing exports still verify.
    private static let earlierBodies: Set<String> = [
        "56e924267068b8fd12fca04d244047f55aa6eb9201cb2de9101f199d6eb83eb4",
        "aece72b2f8bfc4542c01da2154f51458e9befc3af38e63801cff78b385ff084a",
    ]

    static func text(about kind: String, _ name: String) -> String { title(kind, name) + body }

    static func isOriginal(_ text: ArraySlice<UInt8>, aboutOneOf objects: [JournalObject]) -> Bool {
        guard let title = objects.lazy.map({ title($0.kind, $0.name).utf8 }).first(where: { text.starts(with: $0) })
        else { return false }
        let rest = text.dropFirst(title.count)
        return rest.elementsEqual(body.utf8) || earlierBodies.contains(LineHash(of: rest).text)
    }

    private static func title(_ kind: String, _ name: String) -> String {
        TerminalText.line("Acts of \(kind) \(name), from the journal of Interlock") + "\n"
    }

    private static let body = """

        acts.txt has one line for each audit event. Each file with a number as its name is one line of the journal, as it was
        written. NUMBER.sums has the digests of all lines between two signatures, and NUMBER.sums.sig is its signature.

        Get the public key of the installation from someone you trust. This command verifies every file in the archive:

            interlock journal verify ARCHIVE.tar --key journal-key.pub

        Without Interlock, you can verify the journal lines, but not acts.txt or this file:

        1. Write the public key into a file named signers:

               journal ssh-ed25519 AAAA...

        2. Check the signatures. Each must be good:

               for list in */*.sums; do ssh-keygen -Y verify -f signers -I journal -n journal@interlock.dev -s "$list.sig" < "$list"; done

        3. Check that every line is in a signed list. Each must be OK:

               for line in */*[0-9]; do grep -qxF "$(sha256sum "$line")" */*.sums && echo "$line: OK" || echo "$line: FAILED"; done

        4. Read the events from those lines instead of acts.txt:

               jq -ac '[.at, .act, .object.name, .by, .message]' */*[0-9] | sort -u

        The signatures show that the lines are as the installation wrote them. They do not show that no event is missing here, or
        that the times are right: the installation signs what its own clock says. A list named NUMBER.late.sums was signed after
        a crash, at the time in its first line: it shows the lines as the next process found them.

        """
}
