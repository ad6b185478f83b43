import Evidence
import InterlockAPI
import KubeCore
import KubeRuntime

/// The objects of one kind whose acts go on record.
struct JournaledObjects: Sendable {
    let uids: @Sendable () -> [String]
    /// Everything that the objects show now.
    let shown: @Sendable () -> [JournalEntry]

    /// Records acts from now on, beginning with those of the existing objects.
    init<Object: CustomResource>(
        _ informer: Informer<Object>, queue: JournalQueue, now: @escaping @Sendable () -> Timestamp,
        acts: @escaping @Sendable (Object, Timestamp) -> [JournalEntry]
    ) {
        uids = { informer.store.objects.map(\.uid) }
        shown = {
            informer.store.objects.flatMap { cached -> [JournalEntry] in
                guard let object = cached.value else { return [] }
                return acts(object, now())
            }
        }
        informer.onChange { change in
            // An object that cannot be read changes nothing until it is corrected.
            guard let object = change.object.value else { return }
            queue.observe(acts(object, now()))
            guard case .deleted = change else { return }
            var deletion = ObjectActs(Object.kind, object.metadata, now: now())
            deletion.add(ActName.deleted, key: "", message: "the object was deleted")
            queue.observe(deletion.entries)
            queue.forget(object.metadata.uid)
        }
    }
}
