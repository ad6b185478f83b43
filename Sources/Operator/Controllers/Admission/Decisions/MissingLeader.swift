/// The message on objects that wait because no process admits changes.
enum MissingLeader {
    static let message =
        "waits for admission: no process admits changes, because none has the leader-election lease of shard 0; see docs/guides/operate/sizing.md"
}
