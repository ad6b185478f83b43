/// The message on objects that wait because no process admits changes.
enum MissingLeader {
    static let message =
        "waiting for admission: no controller can admit changes, because none holds the leader election lease of shard 0; see docs/guides/operate/sizing.md"
}
