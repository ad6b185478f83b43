import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import Providers
import ServiceLifecycle
import Synchronization

/// Caches the objects of all providers, and Nodes.
///
/// A provider may not be installed. The cache reads the definition of each kind every 30 seconds, and watches the kind
/// while the cluster serves it. It watches Nodes only if a provider is installed, because a cluster may have many.
final class ProviderCache: Sendable {
    static let interval = Duration.seconds(30)

    private struct State {
        /// Nil for a kind that the cluster does not have. A kind without an entry has not been read yet.
        var definitions: [ResourceKind: JSONValue?] = [:]
        var capabilities = ProviderCapabilities()
        var failures: [ResourceKind: String] = [:]
        var listeners: [@Sendable () -> Void] = []
    }

    /// The informers ask it for their versions.
    private final class SharedState: Sendable {
        // A mutex: reconciles read while definitions are updated.
        private let state = Mutex(State())

        func withLock<Result: Sendable>(_ body: (inout State) -> Result) -> Result { state.withLock { body(&$0) } }
    }

    /// One for each kind in `ProviderCapabilities.kinds`.
    let informers: [ResourceKind: Informer<JSONValue>]
    let nodes: Informer<JSONValue>
    /// The events with which providers report failures, by the kind of their machines.
    let warnings: [ResourceKind: [Informer<JSONValue>]]
    /// A cache without contact to the API server for this time is unknown.
    private let staleAfter: Duration
    private let sources: any InformerFactory
    private let sleep: @Sendable (Duration) async throws -> Void
    private let logger: Logger
    private let state: SharedState
    /// Starts the watch of Nodes.
    private let nodesNeeded = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    init(sources: any InformerFactory, staleAfter: Duration, clock: any Clock<Duration>, logger: Logger) {
        self.sources = sources
        self.staleAfter = staleAfter
        self.logger = logger
        sleep = { try await clock.sleep(for: $0) }
        let state = SharedState()
        self.state = state
        var informers: [ResourceKind: Informer<JSONValue>] = [:]
        for kind in ProviderCapabilities.kinds {
            informers[kind] = sources.informer(
                following: { state.withLock { $0.capabilities.served(kind) } },
                indexes: [MachineIndex.index, MachineIndex.aliases(of: kind)])
        }
        self.informers = informers
        var warnings: [ResourceKind: [Informer<JSONValue>]] = [:]
        for provider in MachineProviders.all {
            guard let kind = provider.machineKind else { continue }
            warnings[kind] = provider.warningReasons.compactMap(sources.events(withReason:))
        }
        self.warnings = warnings
        nodes = sources.informer(.node, indexes: [MachineIndex.index]) { json throws(DecodingFailure) in json }
    }

    // MARK: Reading

    var capabilities: ProviderCapabilities { state.withLock { $0.capabilities } }

    /// Why it is unknown whether the cluster has a kind; nil if it is known.
    func unknownReason(of kind: ResourceKind) -> String? {
        state.withLock { state in
            if state.definitions[kind] != nil { return nil }
            return state.failures[kind] ?? "the CRD of \(kind.qualifiedPlural) has not been read yet"
        }
    }

    /// Why the nodes of a recorded target are unknown although they may still be running: the provider was uninstalled.
    /// Nil if they are known. Nodes of this cluster remain known without their provider, unless only the target
    /// identifies them.
    func lossReason(of target: ResourceReference, recorded: ProviderObservation?) -> String? {
        guard let recorded, recorded.names(target), recorded.replicas != nil,
            let provider = MachineProviders.provider(ofTargets: target.kind),
            !provider.joinsThisCluster || provider.machineKind == nil,
            let lost = [target.kind, provider.machineKind].compactMap(\.self).first(where: { !capabilities.serves($0) })
        else { return nil }
        return """
            the cluster no longer has \(lost.qualifiedPlural), so the nodes of \(target.kind.kind) \(target.key) are \
            unknown
            """
    }

    /// The machines and Nodes of a target, or why they are unknown.
    ///
    /// - Parameter object: the target, if the caller has just read it.
    func contents(of target: ResourceReference, object: JSONValue? = nil) -> CapacityContents {
        switch capacity(of: target, object: object) {
        case .failure(let unknown): return .unknown(unknown.message)
        case .success(let capacity):
            return .known(machines: capacity.decodedMachines, nodes: capacity.decodedNodes(of: object))
        }
    }

    /// The same without decoding machines or Nodes.
    func capacity(of target: ResourceReference, object: JSONValue? = nil) -> Result<CachedCapacity, UnknownCapacity> {
        func unknown(_ message: String) -> Result<CachedCapacity, UnknownCapacity> {
            .failure(UnknownCapacity(message: message))
        }
        guard let provider = MachineProviders.provider(ofTargets: target.kind) else {
            return unknown("no provider has targets of kind \(target.kind.kind)")
        }
        let capabilities = capabilities
        var capacity = CachedCapacity(
            provider: provider,
            target: capabilities.serves(target.kind) ? informers[target.kind]?.store[target.key] : nil)
        // Without objects for machines, the target says which Nodes are its own.
        let kind = provider.machineKind ?? target.kind
        if let reason = unknownReason(of: kind) { return unknown(reason) }
        if let error = capabilities.errorHidingObjects(of: kind) { return unknown(error.message) }
        guard capabilities.serves(kind) || provider.machineKind != nil else { return .success(capacity) }
        // The machines and their target have separate watches. A target that has not been read yet is not a missing one.
        if let reason = unknownReason(of: target.kind) { return unknown(reason) }
        if capabilities.serves(target.kind), let reason = informers[target.kind].flatMap(staleReason) {
            return unknown(reason)
        }
        if capabilities.serves(kind), let informer = informers[kind] {
            if let reason = staleReason(of: informer) { return unknown(reason) }
            capacity.machines = Self.objects(of: informer, target)
        }
        guard provider.joinsThisCluster else { return .success(capacity) }
        if let reason = staleReason(of: nodes) {
            nodesNeeded.continuation.yield()
            return unknown(reason)
        }
        let alias =
            provider.machineKind == nil ? provider.alias(of: target, object: object ?? capacity.target?.value) : target
        capacity.nodes = Self.objects(of: nodes, alias)
        return .success(capacity)
    }

    /// The targets to which a machine or Node can belong.
    func targets(ofMachine object: JSONValue) -> [ResourceReference] {
        guard let named = MachineProviders.target(ofMachine: object) else { return [] }
        let aliased = informers[named.kind]?.store.objects(index: MachineIndex.aliasName, value: named.indexValue) ?? []
        return [named] + aliased.map { ResourceReference(kind: named.kind, key: $0.key) }
    }

    /// The warnings of a target's provider, as far as they were read.
    func warnings(about target: ResourceReference) -> [JSONValue] {
        guard let kind = MachineProviders.provider(ofTargets: target.kind)?.machineKind else { return [] }
        return (warnings[kind] ?? []).flatMap(\.store.objects).compactMap(\.value)
    }

    /// A target in the cache; nil if it does not exist.
    func cached(_ target: ResourceReference) -> JSONValue? {
        capabilities.serves(target.kind) ? informers[target.kind]?.store[target.key]?.value : nil
    }

    /// Whether a cache that was complete has lost contact with the API server. No event reports that.
    var hasStaleCache: Bool {
        let capabilities: ProviderCapabilities = capabilities
        return (informers.filter { capabilities.serves($0.key) }.values + [nodes]).contains {
            $0.hasSynced && staleReason(of: $0) != nil
        }
    }

    private func staleReason(of informer: Informer<JSONValue>) -> String? {
        guard informer.hasSynced, let silence = informer.sinceLastContact else {
            return "the \(informer.name) have not been read yet"
        }
        if silence <= staleAfter { return nil }
        return
            "the cache of \(informer.name) has had no contact with the API server for \(staleAfter.components.seconds) s"
    }

    private static func objects(of informer: Informer<JSONValue>, _ target: ResourceReference) -> [CachedObject<
        JSONValue
    >] {
        informer.store.objects(index: MachineIndex.index.name, value: target.indexValue)
    }

    // MARK: Watching

    /// Calls `listener` when a provider is installed or removed, and when a definition was read for the first time.
    func onChange(_ listener: @escaping @Sendable () -> Void) { state.withLock { $0.listeners.append(listener) } }

    func run() async {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                for kind in ProviderCapabilities.kinds { group.addTask { await self.watch(kind) } }
                group.addTask { await self.watchNodes() }
            }
        }
    }

    private func watch(_ kind: ResourceKind) async {
        while !Task.isCancelled {
            await readDefinition(of: kind)
            guard capabilities.serves(kind), let informer = informers[kind] else {
                do { try await sleep(Self.interval) } catch { return }
                continue
            }
            nodesNeeded.continuation.yield()
            await withTaskGroup(of: Void.self) { group in
                group.addTask { await informer.run() }
                for warnings in warnings[kind] ?? [] { group.addTask { await warnings.run() } }
                group.addTask { await self.waitWhileServed(kind) }
                await group.next()
                group.cancelAll()
            }
        }
    }

    private func waitWhileServed(_ kind: ResourceKind) async {
        while capabilities.serves(kind) {
            do { try await sleep(Self.interval) } catch { return }
            await readDefinition(of: kind)
        }
    }

    private func watchNodes() async {
        for await _ in nodesNeeded.stream {
            await nodes.run()
            return
        }
    }

    /// If this fails, the previous definition stays valid.
    private func readDefinition(of kind: ResourceKind) async {
        do {
            record(try await sources.definition(of: kind), of: kind)
        } catch {
            if Task.isCancelled { return }
            logger.warning(
                "cannot read a CustomResourceDefinition",
                metadata: ["kind": "\(kind.qualifiedPlural)", "error": "\(error)"])
            state.withLock { state in
                state.failures[kind] = "the CRD of \(kind.qualifiedPlural) cannot be read: \(error)"
            }
        }
    }

    private func record(_ definition: JSONValue?, of kind: ResourceKind) {
        let listeners: [@Sendable () -> Void]? = state.withLock { state in
            let isFirst = state.definitions[kind] == nil
            state.definitions.updateValue(definition, forKey: kind)
            state.failures[kind] = nil
            let capabilities = ProviderCapabilities(definitions: state.definitions.values.compactMap(\.self))
            guard isFirst || capabilities != state.capabilities else { return nil }
            state.capabilities = capabilities
            return state.listeners
        }
        for listener in listeners ?? [] { listener() }
    }
}

/// The objects of a target's machines.
enum CapacityContents: Sendable, Hashable {
    case known(machines: [JSONValue], nodes: [JSONValue])
    case unknown(String)
}
