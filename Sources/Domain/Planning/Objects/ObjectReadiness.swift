import Gate
import InterlockAPI
import JSON
import KubeCore

/// Whether an object has reached the state in its spec: by the definition of its kind, or by the conventions of most kinds.
package enum ObjectReadiness {
    /// Why the object is not ready; nil if it is.
    package static func problem(with object: JSONValue, _ kind: TargetKind, _ kinds: WorkloadKinds = .builtIn)
        -> String?
    {
        switch kinds.readiness(of: object, kind) {
        case .ready?: return nil
        case .notReady(let message)?: return message
        case nil: break
        }
        let status = object["status"]
        let generation = object[path: "metadata", "generation"]?.integerValue ?? 0
        if let seen = status?["observedGeneration"]?.integerValue, seen < generation {
            return "its controller has not seen the change yet"
        }
        func condition(_ type: String, _ state: Condition.Value) -> String? {
            object.condition(type, is: state).map { $0.message ?? $0.reason ?? "\(type) is \(state.rawValue)" }
        }
        if let message = routeProblem(status) { return message }
        return condition("Stalled", .yes) ?? condition("Reconciling", .yes) ?? condition("Ready", .no)
            ?? condition("Ready", .unknown)
    }

    /// Why pods of a workload do not run; nil if none has a known problem.
    package static func cause(in pods: [PodView]) -> String? {
        let stuck = pods.filter { !$0.isReady && $0.problem != nil }.sorted { $0.name < $1.name }
        guard let first = stuck.first, let problem = first.problem else { return nil }
        let others = stuck.count == 1 ? "is" : "and \(stuck.count - 1) more are"
        return "pod \(first.name) \(others) not ready: \(problem)"
    }

    /// Each gateway reports whether it accepts a route.
    private static func routeProblem(_ status: JSONValue?) -> String? {
        for parent in status?["parents"]?.arrayValue ?? [] {
            for condition in (parent["conditions"]?.arrayValue ?? []).map(ReportedCondition.init)
            where ["Accepted", "ResolvedRefs"].contains(condition.type ?? "") {
                guard condition.status != .yes else { continue }
                let gateway = parent[path: "parentRef", "name"]?.stringValue ?? ""
                return "gateway \(gateway) does not accept it: \(condition.message ?? "")"
            }
        }
        return nil
    }
}
