import InterlockAPI
import JSON
import KubeCore

/// How to take back what agents have added, with or without a lease.
extension WorkloadList {
    /// Records only the leases, for a write that passes as a step of its admitted task.
    ///
    /// - Returns: the entries that have lost an ending or a share, which they get back if the write is not stored.
    @discardableResult
    package mutating func admitLeases(_ input: GateInput, names: [String: String]) -> [Hold.Entry] {
        var released: [Hold.Entry] = []
        leases.admit(input, names: names)
        noteGeneratedNames(names, of: input.request)
        for change in input.request.changes where change.through == nil && change.operation != .delete {
            for index in entries.indices where entries[index].isTarget(of: change, in: input.request) {
                entries[index].ending?.note(change.after, at: input.context.now)
                let (before, earlier): (CountedWorkload, [WorkloadLease]) = (entries[index], leases)
                entries[index].lowerShare(of: input.request.agent?.name, by: change, beside: &leases)
                // The agent has taken its replicas back itself, so later ones are somebody else's.
                if let ending = before.ending, ending.isCreated != true, ending.remainder(for: change.after) == nil {
                    entries[index].dropEnding()
                }
                entries[index].handOver(&leases)
                guard entries[index] != before else { continue }
                released.append(
                    Hold.Entry(before: before, held: entries[index], leases: zip(earlier, leases).filter { $0 != $1 }))
            }
        }
        return released
    }

    /// The entry of an approved creation has a placeholder for its name until the write arrives.
    private mutating func noteGeneratedNames(_ names: [String: String], of request: ChangeRequest) {
        for change in request.changes where change.direct?.verb == .create {
            guard let name = names[change.name], name != change.target,
                let index = entries.firstIndex(where: {
                    $0.endedAt == nil && $0.taskUID == request.uid && $0.change == change.name && $0.kind == change.kind
                })
            else { continue }
            entries[index].name = name
        }
    }

    /// Remembers the owner's size, so that an agent which restores it does not pass for the one that added those replicas.
    mutating func noteLowering(of workload: WorkloadChange, in namespace: String) {
        let (change, ending) = (workload.change, workload.counted?.ending)
        guard change.through == nil, workload.most.before.gpusOutside > 0, ending?.isCreated != true,
            let own = (workload.ownReplicas?.json ?? ending?.patch["replicas"] ?? change.before?["replicas"])?
                .integerValue,
            change.after?["replicas"]?.integerValue ?? own < own
        else { return }
        if let index = entries.firstIndex(where: { $0 == workload.counted }) {
            entries[index].note(ownReplicas: Int(clamping: own), after: change)
        } else if change.targetUID != nil, entries.count < CountedWorkload.maximumKept / 2 {
            var entry = CountedWorkload(change, in: namespace)
            (entry.uid, entry.isObserved) = (change.targetUID, true)
            entry.note(ownReplicas: Int(clamping: own), after: change)
            entries.append(entry)
        }
    }

    /// Notes that an agent has changed the field managers of a workload, so that they do not look like a takeover.
    package mutating func noteManagers(
        of id: WorkloadID, in namespace: String, spec: JSONValue?, isDisguise: Bool, at now: Timestamp
    ) {
        func noted(_ ending: WorkloadEnding) -> WorkloadEnding {
            var ending: WorkloadEnding = ending
            ending.note(spec, at: now)
            if isDisguise { ending.isDisguised = true }
            return ending
        }
        for index in leases.indices where leases[index].namespace == namespace && leases[index].id == id {
            leases[index].ending = noted(leases[index].ending)
        }
        for index in entries.indices where entries[index].namespace == namespace && entries[index].id == id {
            entries[index].ending = entries[index].ending.map(noted)
        }
    }

    /// Keeps an exhausted budget or a halt from ending a workload a second time, or after a takeover.
    package mutating func forgetEnding(of lease: WorkloadLease) {
        for (index, entry) in entries.enumerated() where lease.isOn(entry) {
            // What happens to an autoscaler does not make the agent's own workload somebody else's.
            if entry.id != lease.id, entry.ending?.isCreated == true { continue }
            if lease.isForeign == true || lease.takesAllBack(of: entry) {
                entries[index].dropEnding(isTakenOver: lease.isForeign == true)
            } else if entry.id == lease.id, entry.endedAt == nil {
                if lease.policy != nil { entries[index].remove(of: [lease.agent], beside: &leases) }
                entries[index].lowerShares(to: .object(lease.ending.patch))
            }
        }
    }

    /// Whether the owner that an orphan has again, or the workload after which that is named, is an agent's.
    package func hasAdmitted(ownerOf orphan: WorkloadLease) -> Bool {
        func isOwner(_ name: String, in namespace: String) -> Bool {
            namespace == orphan.namespace && orphan.formerOwner.map { ($0 + "-").hasPrefix(name + "-") } == true
        }
        return leases.contains { $0.endedAt == nil && $0.id != orphan.id && isOwner($0.name, in: $0.namespace) }
            || entries.contains {
                $0.endedAt == nil && $0.ending != nil && $0.id != orphan.id && isOwner($0.name, in: $0.namespace)
            }
    }

    /// Whether an admission has created the object that now has the name of a leased one.
    package func hasAdmitted(_ uid: String, inPlaceOf lease: WorkloadLease) -> Bool {
        leases.contains { $0.namespace == lease.namespace && $0.id == lease.id && $0.uid ?? uid == uid }
            || entries.contains {
                $0.endedAt == nil && $0.namespace == lease.namespace && $0.id == lease.id && $0.uid ?? uid == uid
            }
    }
}

extension WorkloadChange {
    /// Nil if somebody else has set the replicas since the agent did.
    var ownReplicas: Int? {
        let isUntouched: Bool =
            counted?.uid ?? change.targetUID == change.targetUID
            && counted?.agentReplicas?.json == change.before?["replicas"]
        return isUntouched ? counted?.ownReplicas : nil
    }

    /// Nil if nothing is left of the earlier increases, if the last was a person's, or if they were to another object with the same name.
    var earlierEnding: WorkloadEnding? {
        guard let ending = counted?.ending, counted?.agent != nil, counted?.uid ?? change.targetUID == change.targetUID
        else { return nil }
        return ending.isCreated == true || change.through != nil || ending.remainder(for: change.before) != nil
            ? ending : nil
    }

    /// Whether agents have added GPUs that remain when their replicas are gone.
    func outgrows(_ ending: WorkloadEnding?, _ kinds: WorkloadKinds) -> Bool {
        guard ending?.isCreated != true else { return false }
        if counted?.hasLargerPods == true, counted?.agent != nil, counted?.uid == change.targetUID { return true }
        var unscaled: TargetChange = change
        for field in ["replicas", "parallelism"] { unscaled.after?[field] = change.before?[field] }
        return change.through == nil && change.before?["template"] != change.after?["template"]
            && kinds.mayGrow(by: [unscaled])
    }

    /// How to take back this increase and the earlier ones by agents; nil if that is not possible without harm.
    func ending(_ kinds: WorkloadKinds, at now: Timestamp) -> WorkloadEnding? {
        var earlier: WorkloadEnding? = earlierEnding
        earlier?.note(change.after, at: now)
        let added: WorkloadEnding?
        do throws(WorkloadEnding.Refusal) { added = try .of(change, kinds) } catch {
            return earlier?.isCreated == true ? earlier : nil
        }
        guard var both = earlier.flatMap({ added?.following($0) }) ?? added else { return earlier }
        if let own = ownReplicas, both.isCreated != true, both.patch["replicas"]?.integerValue ?? .max < own {
            both.patch["replicas"] = own.json
        }
        if both.patch != earlier?.patch { both.note(change.after, at: now, isFirst: true) }
        return both
    }
}

extension GateInput {
    /// Why a task must no longer create or enlarge a workload as it was admitted to; nil if it may.
    var earlierEnd: String? {
        for decoded in changes where decoded.change.direct == nil && decoded.change.before != nil {
            let change: TargetChange = decoded.change
            guard change.state.lease != nil, change.through == nil, change.targetUID != nil, request.grant == nil
            else { continue }
            let isRunning: Bool = context.commitments.leases.contains {
                $0.isAbout(change, in: request.namespace) && $0.until.map { $0 > context.now } ?? true
            }
            if !isRunning { return "the lease of \(decoded.title) is over" }
        }
        for decoded in changes where decoded.change.direct == nil && decoded.change.before == nil {
            if let entry = decoded.workload?.counted, entry.isReleased == true, entry.taskUID == request.uid {
                return "\(decoded.title) was ended before its start"
            }
            let unstarted: [WorkloadLease] = context.commitments.leases.filter {
                $0.namespace == request.namespace && $0.writer ?? $0.task == asked.taskName
                    && $0.kind == decoded.change.kind && $0.from == nil && $0.endedAt == nil
            }
            if decoded.change.state.lease != nil, !unstarted.isEmpty,
                unstarted.allSatisfy({ $0.duration != nil && $0.until.map { $0 <= context.now } == true })
            {
                return "the lease of \(decoded.title) is over"
            }
        }
        return nil
    }
}

extension CountedWorkload {
    /// What the ending could not take back stays listed, unless somebody has taken the workload over.
    mutating func dropEnding(isTakenOver: Bool = false) {
        shares.removeAll { $0.replicas > 0 }
        if isTakenOver || ending?.isCreated == true || (shares.isEmpty && hasLargerPods != true) {
            (shares, hasLargerPods, isReleased) = ([], nil, true)
        }
        ending = nil
    }

    mutating func note(ownReplicas own: Int?, after change: TargetChange) {
        ownReplicas = own
        agentReplicas = own == nil ? nil : change.after?["replicas"]?.integerValue.map { Int(clamping: $0) }
    }
}
