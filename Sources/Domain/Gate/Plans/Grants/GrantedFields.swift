import InterlockAPI
import JSON
import KubeCEL

/// Finds the values of an object that an approver must accept before a grant covers them.
///
/// The text of such a value has neither the name of the object nor the place of its pod, so that it is the same in the next run.
package struct GrantedFields {
    /// What the terms of a grant can list by name.
    package enum Access: String, Sendable {
        case secret = "Secret"
        case volume
        case account = "service account"

        package func value(_ name: String) -> String { "the \(rawValue) \(GrantedFields.word(name))" }
    }

    struct Gap: Sendable {
        /// Nil if each use requires its own approval.
        let value: String?
        let paths: [String]

        func isCovered(by accepted: Set<String>) -> Bool {
            guard let value else { return false }
            if accepted.contains(value) || accepted.contains(value.replacing(GrantedFields.readOnly, with: "")) {
                return true
            }
            guard let own = Self.ceiling(in: value) else { return false }
            return accepted.compactMap(Self.ceiling).contains { $0.rest == own.rest && $0.amount >= own.amount }
        }

        /// An amount that also covers smaller ones, and the words around it. One that cannot be read covers only itself.
        private static func ceiling(in value: String) -> (amount: Quantity, rest: String)? {
            let text: Substring? =
                [GrantedFields.duringRollout, GrantedFields.whileTerminating].first(where: value.hasSuffix)
                .map { value.dropLast($0.count) }
                ?? value.firstMatch(of: #/[ (]resources\.requests\.storage=([\w.]+)/#)?.1
            guard let text, let amount = try? Quantity(parsing: String(text)) else { return nil }
            return (amount, String(value[..<text.startIndex] + value[text.endIndex...]))
        }
    }

    static let duringRollout: String = " GPUs during a rollout"
    static let whileTerminating: String = " GPUs while pods are terminating"
    private static let readOnly: String = " read-only"

    /// A field with its steps below a PodSpec.
    private typealias Leaf = (steps: [String], field: FieldDifference)

    private let change: TargetChange
    private(set) var gaps: [Gap] = []
    package private(set) var names: [Access: [String]] = [:]

    /// The whole spec counts, and not only what changes: a person may have given the workload more access since.
    package init(specOf change: TargetChange) {
        self.change = change
        guard ![.secret, .configMap].contains(change.kind), let spec = change.after else { return }
        var rest: [Leaf] = FieldSummary.leaves(of: spec, kind: change.kind).map {
            (OpenFields.allSteps(of: $0.path), $0)
        }
        let roots: [[String]] = rest.compactMap { steps, _ in
            steps.indices.dropFirst().first { steps[$0] == "containers" && steps[$0 - 1] == "spec" }.map {
                Array(steps[..<$0])
            }
        }
        for root in roots.withoutRepetition {
            add(
                pod: rest.filter { $0.steps.starts(with: root) }.map {
                    (Array($0.steps.dropFirst(root.count)), $0.field)
                })
            rest.removeAll { $0.steps.starts(with: root) }
        }
        let unknown = Set(Self.fields(of: change.kind).unlisted(among: rest.map(\.field)))
        rest.removeAll { !unknown.contains($0.field.path) }
        let claims: [Leaf] = rest.filter { $0.steps.contains { $0.hasPrefix("volumeClaim") } }
        for leaf in rest where !claims.contains(where: { $0.steps == leaf.steps }) { add(outsideOfPods: leaf) }
        guard !claims.isEmpty else { return }
        // The names of its claims follow from its own, and those of another name can exist.
        gaps.append(
            Gap(
                value: "the volumes of \(change.kind.name) \(Self.word(change.target)) (\(text(ofClaims: claims)))",
                paths: claims.map(\.field.path)))
    }

    /// With the metadata that the change writes, and the access that its labels give.
    init(of decoded: DecodedChange, effects: [FoundEffect]) {
        self.init(specOf: decoded.change)
        gaps += effects.filter { $0.effect.type == .accessGained && change.kind != .service }.map {
            Gap(value: "a workload that \($0.effect.text)", paths: [])
        }
        for field in change.direct?.verb == .connect ? [] : change.direct?.otherFields ?? []
        where !(change.before == nil && UnderstoodFields.isStartOfCronJob(field, decoded)) && !isOrdinary(field) {
            let steps: [String] = FieldPath(field.path).steps
            // The owner of a pod finds it by its labels, and a queue its workload.
            let isLeaving: Bool =
                field.from != nil && steps.contains("labels")
                && (change.state.owner != nil || steps.last == Queues.label)
            if steps.first == "metadata", !isLeaving, add(metadata: Array(steps.dropFirst()), field) { continue }
            gaps.append(Gap(value: nil, paths: [field.path]))
        }
    }

    private func isOrdinary(_ field: FieldDifference) -> Bool {
        if field.path.hasPrefix("/metadata/finalizers/") {
            return ["kubernetes.io/pvc-protection", "kueue.x-k8s.io/managed"].contains(field.to)
        }
        return change.kind == .secret && field.path == "/type"
            && ["Opaque", "kubernetes.io/tls", "kubernetes.io/ssh-auth", "kubernetes.io/dockerconfigjson"].contains(
                field.to)
    }

    /// - Returns: false unless it is a label or an annotation that a grant can cover.
    private mutating func add(metadata steps: [String], _ field: FieldDifference) -> Bool {
        guard steps.count == 2, ["labels", "annotations"].contains(steps[0]) else { return false }
        if Self.isOrdinary(key: steps[1]) { return true }
        if steps[1].hasPrefix(InterlockGroup.name + "/") { return false }
        let value: String = Self.text(of: field.to, isOpen: steps[0] == "labels")
        gaps.append(Gap(value: "the \(steps[0].dropLast()) \(Self.word(steps[1]))=\(value)", paths: [field.path]))
        return true
    }

    private mutating func add(outsideOfPods leaf: Leaf) {
        let value: String = "\(change.kind.name) " + text(of: (Array(leaf.steps.dropFirst()), leaf.field))
        if let place = leaf.steps.firstIndex(of: "metadata") {
            let steps = Array(FieldPath(leaf.field.path).steps.dropFirst(place + 1))
            if steps.count < 2 || add(metadata: steps, leaf.field) { return }
        }
        gaps.append(Gap(value: value, paths: [leaf.field.path]))
    }

    // MARK: Pods

    private mutating func add(pod leaves: [Leaf]) {
        var elements: [[String]] = []
        for leaf in leaves where ![[:], [], .null].contains(leaf.field.to) {
            let relative = FieldDifference(
                path: "/spec/" + leaf.steps.joined(separator: "/"), from: nil, to: leaf.field.to)
            if let kind = Self.access.first(where: { [$0.fields].unlisted(among: [relative]).isEmpty })?.kind {
                let name: String = leaf.field.to?.stringValue ?? ""
                names[kind, default: []].append(name)
                let isReadOnly: Bool = kind == .volume && Self.isReadOnly(Array(leaf.steps.prefix(2)), among: leaves)
                gaps.append(Gap(value: kind.value(name) + (isReadOnly ? Self.readOnly : ""), paths: [leaf.field.path]))
            }
            // The scheduler has set it.
            if leaf.steps == ["nodeName"], change.kind == .pod, change.before != nil { continue }
            guard leaf.steps.first == "tolerations" || !Self.pod.unlisted(among: [relative]).isEmpty else { continue }
            if ["tolerations", "volumes"].contains(leaf.steps.first) {
                elements.append(Array(leaf.steps.prefix(2)))
            } else {
                let isInContainer: Bool = ["containers", "initContainers"].contains(leaf.steps.first)
                gaps.append(
                    Gap(
                        value: text(of: (Array(leaf.steps.dropFirst(isInContainer ? 2 : 0)), leaf.field)),
                        paths: [leaf.field.path]))
            }
        }
        for element in elements.withoutRepetition { add(element, ofPod: leaves) }
    }

    /// A toleration or a volume is accepted as a whole, because leaving out one of its fields can give more access.
    private mutating func add(_ element: [String], ofPod leaves: [Leaf]) {
        if element[0] == "tolerations",
            Self.isOrdinary(taint: Self.value(at: element + ["key"], among: leaves)?.stringValue ?? "")
        {
            return
        }
        let own: [Leaf] = leaves.filter {
            $0.steps.starts(with: element) && $0.steps != element + ["name"] && $0.field.to != ""
        }
        if own.contains(where: { $0.steps.dropFirst(2).first == "ephemeral" }) {
            let value: String = "ephemeral volumes (\(text(ofClaims: own))), which its end deletes with their pods"
            return gaps.append(Gap(value: value, paths: own.map(\.field.path)))
        }
        var parts: [String] = own.map { text(of: (Array($0.steps.dropFirst(2)), $0.field)) }
        let folders: [JSONValue?] = Self.mounts(of: element, among: leaves).map {
            Self.value(at: $0 + ["subPath"], among: leaves)
        }
        if !folders.contains(nil) {
            parts += Set(folders.map { "subPath=" + Self.text(of: $0, isOpen: true) }).sorted()
        }
        let mode: String = Self.isReadOnly(element, among: leaves) ? Self.readOnly : ""
        gaps.append(
            Gap(
                value: "the \(element[0].dropLast()) (\(parts.joined(separator: " ")))\(mode)",
                paths: own.map(\.field.path)))
    }

    private static func value(at steps: [String], among leaves: [Leaf]) -> JSONValue? {
        leaves.first { $0.steps == steps }?.field.to
    }

    private static func mounts(of volume: [String], among leaves: [Leaf]) -> [[String]] {
        let name: JSONValue? = value(at: volume + ["name"], among: leaves)
        return leaves.filter { $0.steps.contains("volumeMounts") && $0.steps.last == "name" && $0.field.to == name }.map
        { Array($0.steps.dropLast()) }
    }

    private static func isReadOnly(_ volume: [String], among leaves: [Leaf]) -> Bool {
        let flags: [JSONValue?] = mounts(of: volume, among: leaves).map { value(at: $0 + ["readOnly"], among: leaves) }
        return Set(flags) == [true] || value(at: volume + ["persistentVolumeClaim", "readOnly"], among: leaves) == true
    }

    // MARK: Words

    private func text(of leaf: Leaf) -> String {
        let steps: [String] = leaf.steps.filter { Int($0) == nil }.map {
            Self.word((FieldPath.name(in: $0) ?? $0).replacing("~1", with: "/"))
        }
        let isOpen: Bool =
            OpenFields.contain(leaf.steps, of: .pod) || leaf.field.path.contains("/tolerations/")
            || leaf.steps == ["csi", "driver"]
            || ["hostPath", "storageClassName", "runtimeRef"].contains(leaf.steps.first)
            || ["serviceType", "priorityClass", "queue"].contains(leaf.steps.last)
        return steps.joined(separator: ".") + "=" + Self.text(of: leaf.field.to, isOpen: isOpen)
    }

    /// For templates of claims, without what the API server adds to them.
    private func text(ofClaims leaves: [Leaf]) -> String {
        leaves.compactMap { leaf -> String? in
            let steps: [String] = leaf.steps.drop { !$0.hasPrefix("volumeClaim") }.dropFirst().filter {
                Int($0) == nil && $0 != "spec"
            }
            guard !["apiVersion", "kind", "status", "accessModes", "volumeMode"].contains(steps.first),
                ![[:], [], .null].contains(leaf.field.to)
            else { return nil }
            return steps.map { Self.word($0.replacing("~1", with: "/")) }.joined(separator: ".") + "="
                + Self.text(of: leaf.field.to, isOpen: !steps.contains("annotations"))
        }.joined(separator: " ")
    }

    /// More people can read a grant than its objects, so a value that could be a secret appears as its digest.
    private static func text(of value: JSONValue?, isOpen: Bool) -> String {
        guard let text = value?.stringValue else { return value?.text() ?? "(none)" }
        return isOpen || text.utf8.count <= 3 || ["true", "false"].contains(text) ? word(text) : digest(of: text)
    }

    /// Agents choose the text, and it must not pass for a part of a sentence.
    private static func word(_ text: String) -> String { text.isPlainName ? text : digest(of: text) }

    private static func digest(of text: String) -> String { "#" + ContentDigest.sha256(.string(text)).suffix(32) }

    /// For people. No list is shortened, because each value is access.
    static func inWords(_ values: [String]) -> String {
        values.withoutRepetition.inWords.replacing(#/#[0-9a-f]{32}/#, with: "(as in the write)")
    }
}

extension Grant {
    /// As `GrantedFields` words them.
    var listedAccess: [String] {
        secrets.map(GrantedFields.Access.secret.value) + volumes.map(GrantedFields.Access.volume.value)
            + serviceAccounts.map(GrantedFields.Access.account.value)
    }
}
