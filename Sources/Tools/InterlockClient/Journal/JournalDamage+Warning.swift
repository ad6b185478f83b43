import Evidence

extension JournalDamage {
    /// Nil if the journal is whole.
    package var warning: String? {
        summary.map { "\($0); this result may be wrong; run interlock journal verify for details" }
    }
}
