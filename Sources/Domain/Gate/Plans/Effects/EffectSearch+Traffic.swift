import InterlockAPI
import JSON
import KubeCore
import Text

extension EffectSearch {
    /// A Service without ready pods serves nobody, so nothing is lost by changing or deleting it.
    mutating func searchService() {
        let selector: [String: String] = change.before?["selector"].texts ?? [:]
        func ports(_ spec: JSONValue?) -> Set<[JSONValue?]> {
            Set((spec?["ports"]?.arrayValue ?? []).map { [$0["port"], $0["targetPort"], $0["protocol"]] })
        }
        let next: [String: String] = isDeletion ? [:] : change.after?["selector"].texts ?? [:]
        let removed: Set<[JSONValue?]> = isDeletion ? [] : ports(change.before).subtracting(ports(change.after))
        guard next != selector || !removed.isEmpty || isDeletion else { return }
        // Its endpoints are then written by something else.
        guard !selector.isEmpty else {
            return add(.unknown, "changes a Service whose endpoints are unknown", isOwnWork: true)
        }
        let serving: [PodView] = pods(labelled: selector).filter(\.isServing)
        guard !serving.isEmpty else { return }
        let lost: [PodView] = serving.filter { !next.selects($0.labels) }
        // A port leads to no pod that lacks the name of its target. A pod can serve a number without declaring it, which is only
        // unlikely enough for a port that came with a failed release.
        let declared: Set<JSONValue> = Set(serving.flatMap(\.targetPorts))
        let used: [Int64] = removed.filter { port in
            let target: JSONValue? = port[1] ?? port[0]
            // A name and a number can be the same port.
            if let next = ports(change.after).first(where: { $0[0] == port[0] && $0[2] == port[2] }),
                serving.allSatisfy({ pod in
                    pod.number(ofPort: target).map { $0 == pod.number(ofPort: next[1] ?? next[0]) } == true
                })
            {
                return false
            }
            return declared.contains(target ?? .null)
                || (target?.stringValue == nil && change.state.removableKeys == nil)
        }.map { $0[0]?.integerValue ?? 0 }
        if !lost.isEmpty {
            let isOutage: Bool =
                lost.count == serving.count && !next.isEmpty && !pods(labelled: next).contains(where: \.isServing)
            let routes: [ServiceRoute] = isDeletion || isOutage ? routes(to: change.target) : []
            let titles: [String] = routes.map(\.title)
            let rest: String =
                (titles.isEmpty ? "" : ", a backend of \(Self.list(titles))")
                + (isOutage ? ", and selects none that is ready now" : "")
            let isCutOff: Bool = !isDeletion && (isOutage || next.isEmpty) && isRoutedBeyondGrant()
            // Any other change that takes pods out needs a person anyway.
            let mayBeOwn: Bool = isDeletion || change.state.grantedUIDs != nil
            let peers: [ServicePeer] =
                mayBeOwn ? workloads(of: lost, selectedBy: selector) + (isDeletion ? routes.map(peer) : []) : []
            add(
                .workLost, "takes \(NumberText.count(lost.count, "ready pod")) out of the Service\(rest)",
                isOwnWork: isDeletion, isOutage: isOutage, otherOutage: routes.isEmpty ? nil : .route,
                reachesOthers: isCutOff, affected: titles, peers: peers)
        } else if let port = used.min() {
            let onlyRemoves: Bool = next == selector && ports(change.after).isSubset(of: ports(change.before))
            let isKept: Bool = ports(change.after).contains { $0[0]?.integerValue == port }
            let isRedirected: Bool = isKept && isRoutedBeyondGrant()
            add(
                .workLost,
                "\(isKept && !onlyRemoves ? "redirects" : "removes") port \(port) of a Service with \(NumberText.count(serving.count, "ready pod")), which clients may be using",
                isOwnWork: onlyRemoves, reachesOthers: isRedirected)
        } else if next != selector {
            add(.accessGained, "can send the traffic of a working Service to other pods")
        }
    }

    /// A Service loses the pods that no longer have the name of its target port, and most likely those that drop its number.
    mutating func searchPorts() {
        let (old, new): (PodView, PodView) = (.template(in: change.before), .template(in: change.after))
        let removed: Set<JSONValue> = old.targetPorts.subtracting(new.targetPorts)
        guard !isDeletion, !removed.isEmpty, let labels = podLabels?.before else { return }
        for service in answer(to: .services) ?? [] {
            let selector: [String: String] = service[path: "spec", "selector"].texts
            let targets: Set<JSONValue> = removed.intersection(
                (service[path: "spec", "ports"]?.arrayValue ?? []).compactMap {
                    $0["targetPort"] ?? $0["port"]
                })
            guard selector.selects(labels),
                !targets.isEmpty,
                pods(labelled: selector).contains(where: { $0.isServing && !targets.isDisjoint(with: $0.targetPorts) })
            else { continue }
            let isRenamed: Bool = targets.allSatisfy { new.targetPorts.contains(old.number(ofPort: $0) ?? .null) }
            add(
                .workLost, "\(isRenamed ? "renames" : "removes") a port that Service \(Self.name(of: service)) uses",
                isOwnWork: change.isRolledBack(with: service), affected: ["Service \(Self.name(of: service))"]
            )
        }
    }

    /// The labels of pods decide which traffic they get and may send.
    mutating func searchSelectors() {
        guard TargetKind.ofOperators.contains(change.kind) else {
            if let (old, new) = podLabels { searchSelectors(from: old, to: new) }
            return
        }
        let earlier: [[String: String]] = Self.templateLabels(in: change.before)
        for (index, labels) in Self.templateLabels(in: change.after).enumerated() {
            searchSelectors(from: earlier.dropFirst(index).first ?? [:], to: labels)
        }
    }

    /// Each operator has its own places for pod templates.
    private static func templateLabels(in value: JSONValue?) -> [[String: String]] {
        guard let value else { return [] }
        if value[path: "spec", "containers"] != nil { return [value[path: "metadata", "labels"].texts] }
        return (value.arrayValue ?? value.objectValue?.sorted { $0.key < $1.key }.map(\.value) ?? []).flatMap(
            templateLabels)
    }

    private mutating func searchSelectors(from old: [String: String], to new: [String: String]) {
        guard old != new else { return }
        for service in answer(to: .services) ?? [] {
            let selector: [String: String] = service[path: "spec", "selector"].texts
            let isOwn: Bool =
                change.state.grantedUIDs?.contains(service[path: "metadata", "uid"]?.stringValue ?? "") == true
            guard !isOwn, selector.selects(old) != selector.selects(new),
                pods(labelled: selector).contains(where: \.isServing)
            else { continue }
            let name: String = Self.name(of: service)
            if selector.selects(new) {
                add(.accessGained, "gets a part of the traffic of Service \(name)")
                joinsService = true
            } else {
                add(
                    .workLost, "takes pods out of Service \(name)", isOwnWork: change.isRolledBack(with: service),
                    affected: ["Service \(name)"])
            }
        }
        for policy in answer(to: .networkPolicies) ?? [] {
            let peers: [JSONValue] = [("ingress", "from"), ("egress", "to")].flatMap { direction, list in
                (policy[path: "spec", direction]?.arrayValue ?? []).flatMap { $0[list]?.arrayValue ?? [] }
            }
            let selectors: [JSONValue?] = ([policy["spec"] ?? [:]] + peers).map { $0["podSelector"] }
            if selectors.contains(where: { $0.selects(old) != $0.selects(new) }) {
                add(.accessGained, "changes which rules of NetworkPolicy \(Self.name(of: policy)) apply")
            }
        }
    }

    /// The labels of the target's pods before and after the change; nil for a kind without known pods.
    private var podLabels: (before: [String: String], after: [String: String])? {
        if change.kind == .pod {
            guard change.before != nil else { return ([:], change.labels) }
            return change.state.relabeling.map { ($0.before, $0.after) }
        }
        func labels(_ spec: JSONValue?) -> [String: String] { PodView.template(in: spec).labels }
        return kinds.mayRunPods(change.kind) ? (labels(change.before), labels(change.after)) : nil
    }
}

extension [String: String] {
    /// As the selector of a Service, which selects nothing if it is empty.
    func selects(_ labels: [String: String]) -> Bool {
        !isEmpty && allSatisfy { labels[$0.key] == $0.value }
    }
}

extension DecodedChange {
    /// The access that the fields give which no allowance covers. Fields that are not named here are unknown, which needs
    /// a person just the same.
    func gainedAccess(through unlisted: [String]) -> [PlannedEffect] {
        if ProtectedKinds.isOpenable(change.kind), change.direct != nil {
            return unlisted.isEmpty ? [] : accessThroughProtectedKind
        }
        guard case .object = content, change.through == nil, !unlisted.isEmpty,
            ProtectedKinds.reason(change.kind) == nil
        else { return [] }
        if change.kind == .ingress { return [PlannedEffect(.accessGained, "can open an address outside the cluster")] }
        guard change.kind != .configMap else { return [] }
        let paths = Set(unlisted)
        let texts: [String] = differences.filter { paths.contains($0.path) }.compactMap(access(through:))
        return texts.withoutRepetition.prefix(4).map { PlannedEffect(.accessGained, $0) }
    }

    /// Pods that use a service account are no agents, so the webhook does not see what they do with its rights.
    private var accessThroughProtectedKind: [PlannedEffect] {
        guard change.operation != .delete else { return [] }
        func values(_ field: String) -> String {
            EffectSearch.list(
                differences.filter { FieldPath($0.path).steps.contains(field) }.compactMap { $0.to?.stringValue }
                    .map { $0 == "*" ? "any" : $0.replacingScalars { $0 == "/" ? "." : nil } })
        }
        let roots = Set(differences.compactMap { FieldPath($0.path).steps.first })
        if change.kind == ProtectedKinds.role,
            differences.contains(where: { $0.path.hasPrefix("/rules") && $0.to != .null && $0.to != [] })
        {
            let (verbs, resources) = (values("verbs"), values("resources"))
            let rights: String = change.before == nil && !verbs.isEmpty ? "\(verbs) on \(resources)" : "other rights"
            return [PlannedEffect(.accessGained, "grants \(rights), whose use Interlock does not guard")]
        }
        if change.kind == ProtectedKinds.roleBinding, !roots.isDisjoint(with: ["subjects", "roleRef"]) {
            let role: String? = differences.first { $0.path == "/roleRef/name" }?.to?.stringValue
            let name: String = role.flatMap { $0.isPlainName ? "the role \($0)" : nil } ?? "a role"
            return [PlannedEffect(.accessGained, "hands out \(name), whose use Interlock does not guard")]
        }
        let isOverwritten: Bool = change.kind == .secret && differences.contains { $0.path == "/spec/values" }
        // One digest stands for all values, so a new key changes it too.
        return isOverwritten ? [PlannedEffect(.dataLost, "can overwrite values of the Secret")] : []
    }

    private func access(through field: FieldDifference) -> String? {
        let steps: [String] = FieldPath(field.path).steps
        guard let value = field.to, steps.first == "spec", let last = steps.last else { return nil }
        func named(_ noun: String) -> String {
            value.stringValue.flatMap { $0.isPlainName ? "gives access to \(noun) \($0)" : nil }
                ?? "gives access to a \(noun)"
        }
        if change.kind == .service {
            let isPublic =
                steps.contains("externalIPs") || (last == "type" && ["LoadBalancer", "NodePort"].contains(value))
            return isPublic ? "opens an address outside the cluster" : nil
        }
        let parent: String = steps.dropLast().last ?? ""
        if last == "secretName" || (last == "name" && ["secretKeyRef", "secretRef", "secret"].contains(parent)) {
            return named("Secret")
        }
        if last == "claimName" { return named("volume") }
        if last == "serviceAccountName", value != "default", value != "" { return named("service account") }
        let isSwitch: Bool = ["privileged", "hostNetwork", "hostPID", "hostIPC"].contains(last) && value == true
        let isHost: Bool =
            parent == "hostPath" || last == "hostPort" || steps.suffix(3).starts(with: ["capabilities", "add"])
        return isSwitch || isHost ? "gives access to the node" : nil
    }
}

extension PodView {
    /// Nil for a name that it does not have.
    fileprivate func number(ofPort target: JSONValue?) -> JSONValue? {
        guard target?.stringValue != nil else { return target }
        return containerSpecs.flatMap { $0["ports"]?.arrayValue ?? [] }.first { $0["name"] == target }?["containerPort"]
    }

    /// The names and the numbers by which a Service can refer to its ports.
    fileprivate var targetPorts: Set<JSONValue> {
        Set(portNames + containerSpecs.flatMap { $0["ports"]?.arrayValue ?? [] }.compactMap { $0["containerPort"] })
    }
}
