import InterlockAPI
import JSON

extension Gate {
    /// The highest replica counts, between those before and after a change, that require no approval and that are not
    /// denied.
    ///
    /// Each is nil if not even one additional replica qualifies, or if the request is not a scale-up of a single
    /// workload.
    ///
    /// - Parameter isDenied: false if the whole request can be approved, so that `approvable` is not searched.
    package static func largestScale(of input: GateInput, isDenied: Bool) -> (allowed: Int?, approvable: Int?) {
        let request: ChangeRequest = input.asked
        guard request.changes.count == 1, let old = request.changes[0].before?["replicas"]?.integerValue,
            let new = request.changes[0].after?["replicas"]?.integerValue, (0..<max(0, new)).contains(old)
        else { return (nil, nil) }
        var decisions: [Int64: Decision] = [:]
        func largest(upTo worst: Decision) -> Int? {
            var (passing, failing, smaller) = (old, new, request)
            while failing - passing > 1 {
                let middle = passing + (failing - passing) / 2
                smaller.changes[0].after?["replicas"] = .integer(middle)
                let decision: Decision = decisions[middle] ?? assess(smaller, in: input.context).verdict.decision
                decisions[middle] = decision
                if decision <= worst { passing = middle } else { failing = middle }
            }
            return passing > old ? Int(clamping: passing) : nil
        }
        return (largest(upTo: .warn), isDenied ? largest(upTo: .requireApproval) : nil)
    }
}
