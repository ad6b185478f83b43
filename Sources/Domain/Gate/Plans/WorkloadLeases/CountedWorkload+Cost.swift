import InterlockAPI
import JSON
import KubeCore

extension CountedWorkload {
    /// The hourly cost of the pods that its ending stops, or of all if it has none. Nil if they have no price.
    ///
    /// - Parameter ledger: of the whole cluster.
    func hourlyOfEnding(_ live: JSONValue?, _ ledger: SpendLedgerStatus?) -> Money? {
        var whole: WorkloadAmount = ledger.flatMap(measured) ?? amount
        guard whole.hourly > .zero else { return nil }
        let lasting: Int? = size(in: .object(ending?.patch ?? [:]))
        let admitted: Int? = shares.isEmpty ? ending?.sizes["/" + sizeField] : lasting.map { $0 + shares.replicas }
        guard let size = size(in: live?["spec"]) ?? admitted, size >= 0 else { return whole.hourly }
        // Neither the estimate nor the last measurement knows of a scale-down since.
        let pod = PodSet(count: 1, pod: live?[path: "spec", "template", "spec"] ?? [:])
        let noPrices = PriceTable(books: [], at: Timestamp(seconds: 0))
        let units: Int = pod.devices.accelerators(claims: [:], prices: noPrices, gpuClass: nil).total
        if units > 0, size < whole.gpuUnits / units { whole = whole.part(size * units, of: whole.gpuUnits) }
        return whole.part(max(0, size - (lasting ?? 0)), of: max(1, size)).hourly
    }

    /// The rate that `status` shows; nil if it has none, or one from before the last increase.
    private func measured(by ledger: SpendLedgerStatus) -> WorkloadAmount? {
        let rate: WorkloadAmount = ledger.running.filter { $0.namespace == namespace && $0.workload == id.account }
            .reduce(.zero) { $0 + WorkloadAmount(gpus: $1.gpus, hourly: $1.hourly) }
        let age: Duration? = ending?.knownAt.flatMap { change in ledger.through.map { $0 - change } }
        let isOutdated: Bool = rate.gpuUnits < amount.gpuUnits && age.map { $0 < WorkloadList.writeTime } == true
        return rate == .zero || isOutdated ? nil : rate
    }
}
