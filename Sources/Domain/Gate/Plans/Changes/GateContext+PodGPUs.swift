extension GateContext {
    /// The GPUs outside of pools of each pod of a Deployment that is not terminating. They can differ during a rollout.
    func podGPUs(of id: WorkloadID, in namespace: String, _ pools: PoolRoom) -> [Int] {
        guard let objects = commitments.existing[namespace]?.workloads else { return [] }
        let own: [PodRecord] = objects.pods.values.filter {
            $0.until == nil && $0.stopsWithin == nil && $0.owner.flatMap(objects.owner) == id
        }
        return Dictionary(grouping: own, by: \.template.set).flatMap { set, pods -> [Int] in
            var shape = WorkloadShape()
            shape.podSets = [set]
            let size = WorkloadSize(of: shape, in: namespace, pools, prices: prices)
            return Array(repeating: min(size.gpusOutside, 1 << 20), count: pods.count)
        }
    }
}
