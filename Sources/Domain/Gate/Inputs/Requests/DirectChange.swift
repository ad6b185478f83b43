import InterlockAPI
import JSON

/// What a change has besides its spec, if its requester writes the object itself.
package struct DirectChange: Sendable, Hashable {
    package var verb: WriteVerb
    /// The changed fields outside of `spec` and a ConfigMap's `data`, such as labels.
    package var otherFields: [FieldDifference] = []

    package init(verb: WriteVerb, otherFields: [FieldDifference] = []) {
        self.verb = verb
        self.otherFields = otherFields
    }
}
