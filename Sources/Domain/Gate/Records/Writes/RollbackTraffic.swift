import InterlockAPI
import JSON
import KubeCore

/// Finds the objects whose rollback would cut off traffic that flows now, because others have come to rely on them.
package struct RollbackTraffic {
    /// An object now, and after the rollback; nil if that deletes it.
    package typealias Fate = (now: JSONValue, then: JSONValue?)

    private let workloads: [Fate]
    private let services: [Fate]
    private let routes: [ServiceRoute]

    /// - Parameter workloads: the Deployments, StatefulSets and DaemonSets of one namespace.
    /// - Parameter routes: as the rollback leaves them.
    package init(workloads: [Fate], services: [Fate], routes: [ServiceRoute]) {
        self.workloads = workloads
        self.services = services
        self.routes = routes
    }

    /// Why objects must stay as they are, by their UIDs.
    package var objections: [String: String] {
        var found: [String: String] = [:]
        for service in services {
            let view = PodView(service.now)
            let serving: [Fate] = workloads.filter { Self.isReady($0.now) && Self.serves($0.now, service.now) }
            guard let then = service.then else {
                let user: ServiceRoute? = routes.first { !$0.ports(of: view.name).isEmpty }
                if let user, !serving.isEmpty { found[view.uid ?? ""] = "\(user.title) needs it" }
                continue
            }
            let remaining: [JSONValue] = workloads.compactMap(\.then).filter { Self.serves($0, then) }
            // A workload that returns to no replicas is what the user asked for, but a Service that returns to one is not.
            let isMoved: Bool = then["spec"] != service.now["spec"]
            guard !serving.isEmpty, remaining.allSatisfy({ isMoved && $0[path: "spec", "replicas"] == 0 }) else {
                continue
            }
            let reason: String =
                "Service \(view.name) would lose its ready pods; edit it yourself, or select other writes"
            for object in [service] + serving { found[PodView(object.now).uid ?? ""] = reason }
        }
        return found
    }

    private static func isReady(_ workload: JSONValue) -> Bool {
        (workload[path: "status", "readyReplicas"] ?? workload[path: "status", "numberReady"]).podCount ?? 0 > 0
    }

    private static func serves(_ workload: JSONValue, _ service: JSONValue) -> Bool {
        let template: PodView = PodView.template(in: workload["spec"])
        let selector: [String: String] = service[path: "spec", "selector"].texts
        let targets: [JSONValue] = (service[path: "spec", "ports"]?.arrayValue ?? []).compactMap { $0["targetPort"] }
        return !selector.isEmpty && LabelSelector(matchLabels: selector).matches(template.labels)
            && targets.allSatisfy { $0.stringValue == nil || template.portNames.contains($0) }
    }
}
