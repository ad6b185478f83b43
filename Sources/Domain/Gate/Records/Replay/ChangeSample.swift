import InterlockAPI
import JSON
import KubeCore

/// A request as a record keeps it: without secret values, and with the effects that it had in the cluster at the time.
struct ChangeSample: Sendable {
    private(set) var request: ChangeRequest
    /// An expression that mentions one of these may read a value that is missing.
    private(set) var hiddenNames: Set<String> = []

    init(of whole: ChangeRequest, under policies: PolicySet) {
        request = whole
        request.uid = ""
        request.source = nil
        // A shared agent's prompt belongs to another namespace. A replay uses the agent's present spec.
        request.agent?.spec = nil
        request.task = whole.task.map { SampleMask.mask(task: $0, noting: &hiddenNames) }
        for (index, original) in whole.changes.enumerated() where !original.kind.isOwn && original.kind != .grant {
            var change: TargetChange = original
            var mask = SampleMask(for: change.kind, under: policies)
            mask.apply(to: &change)
            hiddenNames.formUnion(mask.hiddenNames)
            change.targetUID = original.targetUID.map { _ in SampleMask.hidden }
            change.knownOwners = original.owners
            change.state = original.state.recorded
            change.state.knownEffects = KnownEffects(of: original, under: policies)
            request.changes[index] = change
        }
    }

    mutating func relabelNamespace(_ labels: [String: String]) { request.namespaceLabels = labels }

    /// Whether the gate finds the same fields, actions and pods in it as in the request from which it was made.
    func isEquivalent(to whole: ChangeRequest, under policies: PolicySet) -> Bool {
        func outline(_ change: TargetChange) -> [String] {
            let decoded = DecodedChange(change)
            return AllowedAction.all(in: decoded, under: policies).map { "\($0.action) \($0.fields.count)" }
                + ["\(decoded.differences.count)"] + (decoded.pods.map { $0.images + $0.serviceAccounts } ?? [])
        }
        func pods(_ change: TargetChange) -> [WorkloadShape?] {
            guard policies.workloadKinds.mayRunPods(change.kind), change.operation != .delete,
                change.direct?.verb != .connect
            else { return [] }
            let (before, after) = policies.workloadKinds.shapes(of: change, withAllRequests: true)
            return before == after ? [] : [before, after]
        }
        return zip(request.changes, whole.changes).allSatisfy {
            $0.kind.isOwn || (outline($0) == outline($1) && pods($0) == pods($1))
        }
    }

    /// What the repeats of the change have in common.
    var identity: JSONValue {
        var common: ChangeSample = self
        common.request.task =
            request.isWriteWithoutTask
            ? nil : request.task.map { [$0["spec"] ?? .null, $0[path: "metadata", "labels"] ?? .null] }
        for (index, var change) in request.changes.enumerated() {
            change.scaling = []
            change.unapproved = []
            change.knownOwners = []
            if hasVaryingName {
                // `kubectl create job` names the container after the Job.
                if var containers = change.after?[path: "template", "spec", "containers"]?.arrayValue,
                    containers.first?["name"]?.stringValue == change.target
                {
                    containers[0]["name"] = nil
                    change.after?["template"]?["spec"]?["containers"] = .array(containers)
                }
                change.target = ""
                // Pods of one workload differ in their node and in generated names.
                if change.operation == .delete || change.direct?.verb == .connect {
                    change.before = nil
                    change.after = nil
                }
            }
            common.request.changes[index] = change
        }
        return common.json
    }

    private var hasVaryingName: Bool {
        request.isWriteWithoutTask && request.changes.count == 1 && [.pod, .job].contains(request.changes[0].kind)
    }

    /// The request of one repeat.
    ///
    /// - Parameter latest: the time of the repeat from which the sample was made.
    func request(of occurrence: VerdictOccurrence, latest: Timestamp, under policies: PolicySet) -> ChangeRequest {
        var result: ChangeRequest = request
        let offset: Duration = occurrence.at - latest
        for (index, var change) in request.changes.enumerated() {
            if hasVaryingName { change.target = occurrence.name ?? change.target }
            // The action Revert recognizes an object by its UID.
            let uid: String = "\(change.kind.rawValue)/\(change.target)"
            if change.targetUID == nil { change.state.newUID = uid } else { change.targetUID = uid }
            change.state.isUndo = change.state.restoresRevision && policies.allows(.undoRollout, on: change.kind)
            for step in change.scaling.indices { change.scaling[step].at = change.scaling[step].at.map { $0 + offset } }
            for step in change.unapproved.indices {
                change.unapproved[step].at = change.unapproved[step].at.map { $0 + offset }
            }
            result.changes[index] = change
        }
        return result
    }
}

/// The journal's form of a request, with what a journal leaves out.
extension ChangeSample {
    var json: JSONValue {
        var json: JSONValue = request.json
        json["hiddenNames"] = hiddenNames.sorted().json
        json["isWrite"] = .bool(request.isWriteWithoutTask)
        json["changes"] = .array(
            zip(json["changes"]?.arrayValue ?? [], request.changes).map { stored, change in
                guard let known = change.state.knownEffects else { return stored }
                var stored: JSONValue = stored
                stored["otherFields"] = change.direct?.otherFields.json
                stored["changedLabels"] = change.unprovenLabels.keys.json
                stored["annotations"] = change.state.annotations.json
                stored["annotationsBefore"] = change.state.annotationsBefore?.json
                stored["restoresRevision"] = change.state.restoresRevision ? true : nil
                stored["limitRange"] = change.state.containerDefaults.range
                stored["hasNewDefaults"] = change.state.containerDefaults.isNew ? true : nil
                stored["effects"] = known.found.filter { !$0.isOwnWork }.map(\.effect).json
                stored["ownEffects"] = known.found.filter(\.isOwnWork).map(\.effect).json
                stored["isCleanup"] = known.isCleanup ? true : nil
                stored["repair"] = known.repair?.rawValue.json
                stored["isPartial"] = known.isPartial ? true : nil
                return stored
            })
        return json
    }

    init(parsing text: String) throws {
        let json = try JSONValue(parsing: text)
        request = try ChangeRequest(json: json)
        request.isWriteWithoutTask = json["isWrite"] == true
        hiddenNames = Set(try [String](json: json["hiddenNames"] ?? []))
        for (index, stored) in (json["changes"]?.arrayValue ?? []).enumerated() {
            guard let members = stored.objectValue, members["effects"] != nil else { continue }
            let effects: [PlannedEffect] = try members.decode("effects")
            let own: [PlannedEffect] = try members.decode("ownEffects")
            request.changes[index].unprovenLabels.keys = try members.decode("changedLabels")
            request.changes[index].state.annotations = try members.decode("annotations")
            request.changes[index].state.annotationsBefore = try members.decodeIfPresent("annotationsBefore")
            request.changes[index].state.restoresRevision = members["restoresRevision"] == true
            request.changes[index].state.containerDefaults = ContainerDefaults(of: [members["limitRange"] ?? [:]])
            request.changes[index].state.containerDefaults.isNew = members["hasNewDefaults"] == true
            request.changes[index].state.knownEffects = KnownEffects(
                found: effects.map { .init(effect: $0) } + own.map { .init(effect: $0, isOwnWork: true) },
                isCleanup: members["isCleanup"] == true, isPartial: members["isPartial"] == true,
                repair: members["repair"]?.stringValue.flatMap(Repair.init))
        }
    }
}

extension WorkloadState {
    /// The parts that a sample stores. Statuses, most annotations and other objects can contain secrets.
    fileprivate var recorded: WorkloadState {
        var state = WorkloadState()
        state.annotations = annotations.filter { SampleMask.openAnnotations.contains($0.key) }
        state.annotationsBefore = annotationsBefore?.filter { SampleMask.openAnnotations.contains($0.key) }
        state.owner = owner
        state.containerDefaults = containerDefaults
        state.minReplicasBefore = minReplicasBefore
        state.minReplicasAfter = minReplicasAfter
        state.isUndo = isUndo
        state.restoresRevision = restoresRevision
        return state
    }
}
