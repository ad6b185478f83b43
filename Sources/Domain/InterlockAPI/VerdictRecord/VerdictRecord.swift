import KubeCore

/// The recent verdicts of one namespace. It belongs to no policy, so it outlives each of them.
package struct VerdictRecord: CustomResource {
    /// Each namespace has one record, with this name.
    package static let name: String = "verdicts"

    package var metadata: ObjectMeta
    package var spec: VerdictRecordSpec
    package var status: VerdictRecordStatus

    package init(
        metadata: ObjectMeta, spec: VerdictRecordSpec = VerdictRecordSpec(),
        status: VerdictRecordStatus = VerdictRecordStatus()
    ) {
        self.metadata = metadata
        self.spec = spec
        self.status = status
    }

    package static let definition: ResourceDefinition = ResourceDefinition(
        kind: InterlockGroup.kind("VerdictRecord", plural: "verdictrecords", isNamespaced: true),
        singular: "verdictrecord", shortNames: ["verdicts"],
        description: "Recent verdicts on the tasks, edits and direct writes of one namespace.",
        columns: [
            .init("Updated", ".status.updatedAt", type: "date", "Time since the controller last added a verdict."),
            .init("Age", ".metadata.creationTimestamp", type: "date", "Time since the object was created."),
        ], isObserved: false)
}

/// A record has no settings. Its content is a status, because only the controller can write one.
package struct VerdictRecordSpec: SchemaObject {
    package init() {}

    package static let fields: [Field<Self>] = []
}

package struct VerdictRecordStatus: SchemaObject {
    package static let maximumGroups: Int = 300
    /// Of all groups together. It is a third of what etcd accepts for one object.
    package static let maximumBytes: Int = 524_288
    package static let maximumWrites: Int = 400
    /// Of all writes together.
    package static let maximumWriteBytes: Int = 393_216

    package var updatedAt: Timestamp?
    package var batch: String?
    package var counts: [WriteCount] = []
    package var groups: [VerdictGroup] = []
    package var droppedUntil: Timestamp?
    package var writes: [RecordedWrite] = []
    package var writesDroppedUntil: Timestamp?

    package init() {}

    package static let fields: [Field<Self>] = [
        .optional("updatedAt", \.updatedAt, "When the controller last added a verdict."),
        .optional("batch", \.batch, "Identifies the last addition, so that a repeated request counts nothing twice."),
        .collection(
            "counts", \.counts, "Direct writes of each day, including those whose groups were dropped.",
            .maximumItems(WriteStatistics.maximumCounts), .atomicItems),
        .collection(
            "groups", \.groups, "Changes with their verdicts, the latest first.", .maximumItems(maximumGroups),
            .atomicItems),
        .optional(
            "droppedUntil", \.droppedUntil, "Time of the latest verdict that was dropped because the record was full."),
        .collection(
            "writes", \.writes, "Direct writes that passed, the latest first.", .maximumItems(maximumWrites),
            .atomicItems),
        .optional(
            "writesDroppedUntil", \.writesDroppedUntil, "Time of the latest write that was dropped from writes."),
    ]
}
