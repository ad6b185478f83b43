import InterlockAPI
import JSON

extension Gate {
    /// The highest replica counts, between those before and after a change, that require no approval and that are not
    /// denied.
    ///
    /// Each is nil if not even one additional replica qualifies, or if the request is not a scale-up of a single
    /// workload.
    package static func largestScale(of request: ChangeRequest, in context: GateContext) -> (
        allowed: Int?, approvable: Int?
    ) {
        guard request.changes.count == 1, let old = request.changes[0].before?["replicas"]?.integerValue,
            let new = request.changes[0].after?["replicas"]?.integerValue, (0..<max(0, new)).contains(old)
        else { return (nil, nil) }
        func largest(upTo worst: Decision) -> Int? {
            var (passing, failing, smaller) = (old, new, request)
            while failing - passing > 1 {
                let middle = passing + (failing - passing) / 2
                smaller.changes[0].after?["replicas"] = .integer(middle)
                if assess(smaller, in: context).verdict.decision <= worst { passing = middle } else { failing = middle }
            }
            return passing > old ? Int(clamping: passing) : nil
        }
        return (largest(upTo: .warn), largest(upTo: .requireApproval))
    }
}
