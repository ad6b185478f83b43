import InterlockAPI
import KubeClient
import KubeCore
import KubeRuntime
import Logging
import ServiceLifecycle

/// Gets nodes for the workloads of Kueue: each asks for a lease, and starts when it has its nodes. Without a
/// pool, each asks to start within limits and budgets.
///
/// All state is in the API server, and each write is conditional or repeats nothing, so a second process does no harm.
public final class KueueController: Service {
    private let caches: KueueCaches
    private let controllers: [Controller]

    public init(
        client: APIClient, kinds: KueueKinds, now: @escaping @Sendable () -> Timestamp = { .systemNow() },
        logger: Logger = Logger(label: "interlock.kueue")
    ) {
        let caches = KueueCaches(client, kinds, logger: logger)
        let reconciler = WorkloadReconciler(client: client, kinds: kinds, caches: caches, now: now, logger: logger)
        let workloads = Controller(
            name: "workload", reconciler: reconciler, informers: caches.all, logger: logger)
        workloads.watch(caches.workloads)
        workloads.watch(caches.tasks) { change in WorkloadTask.workload(of: change.object).map { [$0] } ?? [] }
        workloads.watch(caches.checks) { _ in caches.workloads.store.objects.map(\.key) }
        workloads.watch(caches.pools) { _ in caches.activeChecks.flatMap(caches.unfinished).map(\.key) }
        let checks = Controller(
            name: "admissioncheck",
            reconciler: NodeCheckReconciler(
                client: client, kind: kinds.admissionCheck, checks: caches.checks, now: now),
            informers: [caches.checks], logger: logger)
        checks.watch(caches.checks)
        self.caches = caches
        controllers = [workloads, checks]
    }

    /// For health checks.
    public var informers: [any Syncing] { caches.all }

    public func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { [caches] in await caches.checks.run() }
            group.addTask { [caches] in await caches.workloads.run() }
            group.addTask { [caches] in await caches.tasks.run() }
            group.addTask { [caches] in await caches.pools.run() }
            group.addTask { [caches] in await caches.books.run() }
            for controller in controllers { group.addTask { await controller.run() } }
        }
    }
}
