import InterlockAPI
import Synchronization

/// A snapshot of all existing workloads, by namespace and kind.
///
/// This is a class so that it can cache their sizes: every verdict adds up all workloads, but a request changes only a
/// few.
package final class WorkloadInventory: Sendable {
    /// The workloads of one kind in one namespace.
    final class Section: Sendable {
        let namespace: String
        let kind: TargetKind
        let groups: [ExistingWorkloads]
        /// False if a size depends on the room in a pool, or on the time.
        private let dependsOnlyOnPrices: Bool
        private let remembered: Mutex<(prices: PriceTable, sizes: [WorkloadSurvey.Other])?> = Mutex(nil)

        /// - Parameter groups: not empty.
        init(_ groups: [ExistingWorkloads]) {
            (namespace, kind, self.groups) = (groups[0].namespace, groups[0].kind, groups)
            dependsOnlyOnPrices = groups.allSatisfy { group in
                group.shape.deadline == nil
                    && !group.shape.podSets.contains {
                        $0.placement.selectsExistingObject || $0.placement.pool(forPodsIn: group.namespace) != nil
                    }
            }
        }

        /// The result of `compute`, or an earlier one if that is still right.
        func sizes(at prices: PriceTable, compute: () -> [WorkloadSurvey.Other]) -> [WorkloadSurvey.Other] {
            guard dependsOnlyOnPrices else { return compute() }
            if let known = remembered.withLock({ $0 }), known.prices.isSame(as: prices) { return known.sizes }
            let sizes = compute()
            remembered.withLock { $0 = (prices, sizes) }
            return sizes
        }
    }

    package let groups: [ExistingWorkloads]
    /// In the order of their first groups.
    let sections: [Section]

    package static let empty: WorkloadInventory = WorkloadInventory([])

    package init(_ groups: [ExistingWorkloads]) {
        self.groups = groups
        let places = Dictionary(grouping: groups.indices) { [groups[$0].namespace, groups[$0].kind.rawValue] }
        sections = places.values.sorted { $0[0] < $1[0] }.map { Section($0.map { groups[$0] }) }
    }

    package var namespaces: [String] { sections.map(\.namespace) }
}
