import DequeModule
import JSON
import KubeCore

/// The complete state of the server: objects, served resources and watches. One request at a time changes it.
struct ClusterState: Sendable {
    var store: ObjectStore
    var catalog = ResourceCatalog()
    private(set) var watches = WatchHub()
    var owners = OwnerIndex()
    var policies = PolicyCatalog()
    var log: StoreLog?
    /// The certificate that each namespace gets; nil for none.
    var rootCA: String?
    /// Changes that the controllers have not processed yet.
    private var unsettled: Deque<StoreEvent> = []
    private(set) var now: Timestamp

    init(store: ObjectStore, log: StoreLog?, now: Timestamp) {
        self.store = store
        self.log = log
        self.now = now
        for collection in store.collectionIDs {
            for object in store.objects(collection) {
                owners.add(object, in: collection)
                policies.observe(collection, object.key.name, object)
            }
        }
        for object in store.objects(DefinitionRules.collection) {
            let definition = object.json
            if Self.isEstablished(definition) { catalog.define(object.key.name, definition) }
        }
    }

    /// The same objects and kinds for another server, without the watches and the log of this one.
    func copy() -> ClusterState {
        var copy = self
        copy.watches = WatchHub()
        copy.log = nil
        return copy
    }

    /// Sets the time for the following changes.
    mutating func begin(at now: Timestamp) {
        self.now = now
    }

    /// Writes an object and notifies the watches.
    @discardableResult
    mutating func put(_ object: JSONValue, in collection: CollectionID, at key: ObjectKey) -> StoredObject? {
        let event = store.put(object, in: collection, at: key, now: now)
        announce(event)
        return event.new
    }

    @discardableResult
    mutating func remove(_ collection: CollectionID, _ key: ObjectKey) -> StoreEvent? {
        guard let event = store.remove(collection, key, now: now) else { return nil }
        announce(event)
        return event
    }

    private mutating func announce(_ event: StoreEvent) {
        log?.append(event)
        owners.replace(event.old, by: event.new, in: event.collection)
        watches.send(.event(event))
        unsettled.append(event)
    }

    /// Runs the controllers until they make no more changes.
    mutating func settle() {
        while let event = unsettled.popFirst() {
            DefinitionController.observe(event, in: &self)
            NamespaceController.observe(event, in: &self)
            GarbageCollector.observe(event, in: &self)
            PolicyController.observe(event, in: &self)
        }
    }

    static func isEstablished(_ definition: JSONValue) -> Bool {
        definition.isTrue(condition: "Established")
    }
}
