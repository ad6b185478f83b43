import Gate
import InterlockAPI
import JSON
import KubeCore

extension GuardedSnapshot {
    /// - Parameter fields: for other kinds than Interlock's own, those that the change sets.
    package init(_ target: ChangeTarget, _ json: JSONValue, fields: JSONObject?, _ kinds: WorkloadKinds) throws {
        do {
            self =
                target.kind.isOwn
                ? try Self(target.kind, json: json) : try Self(object: json, target.kind, fields: fields ?? [:], kinds)
        } catch {
            throw UndecodableTarget(target, error)
        }
    }

    /// An object of another kind than Interlock's own. Its spec takes effect at once, so it always counts as admitted.
    ///
    /// - Parameter fields: those that the task sets. The digests are about them alone, because other users and controllers
    ///   may change the rest.
    package init(object json: JSONValue, _ kind: TargetKind, fields: JSONObject, _ kinds: WorkloadKinds = .builtIn)
        throws(DecodingFailure)
    {
        let metadata = try ObjectMeta(json: json["metadata"] ?? [:])
        let content = json[kind.contentField] ?? [:]
        let digest = EarlierValues.digest(of: fields, in: content, kind: kind)
        let problem = ObjectReadiness.problem(with: json, kind, kinds)
        self.init(metadata: metadata, spec: content, digest: digest)
        ready = Condition(
            type: ConditionType.ready, status: problem == nil ? .yes : .no,
            reason: problem == nil ? ConditionReason.ready : ConditionReason.waiting,
            message: problem ?? "", observedGeneration: metadata.generation)
        managedFields = json[path: "metadata", "managedFields"]
        state = WorkloadState(of: json)
    }

    private init(metadata: ObjectMeta, spec: JSONValue, digest: String) {
        self.metadata = metadata
        self.spec = spec
        specDigest = digest
        admittedDigest = digest
        baseDigest = digest
        withoutLeases = spec
        plannedSpec = spec
        isScaledDown = false
        observedGeneration = metadata.generation
        scaling = []
        unavailable = []
    }

    /// `specDigest` in the form that an admission has stored, which depends on the version that stored it.
    package func digest(for admitted: AdmittedTarget) -> String {
        guard !admitted.kind.isOwn, admitted.spec != nil else { return specDigest }
        let stored: String = admitted.digest(of: spec)
        return [admitted.after, admitted.earlierDigest].contains(stored) ? stored : specDigest
    }

    /// Removes the values that a dry run generates for a change, because they would differ in each plan.
    func withoutInventedValues(for change: TaskChange, of live: GuardedSnapshot?) -> GuardedSnapshot {
        var snapshot = self
        let (kind, requested): (TargetKind, JSONValue) = (change.target.kind, .object(change.content ?? [:]))
        snapshot.plannedSpec =
            live.map { WrittenContent.withoutNodePorts(plannedSpec, of: kind, otherThanIn: [requested, $0.spec]) }
            ?? WrittenContent.withoutInventedValues(plannedSpec, of: kind)
        return snapshot
    }
}

extension GPUNodePool {
    package init(_ target: ChangeTarget, _ json: JSONValue) throws {
        do { try self.init(json: json) } catch {
            throw UndecodableTarget(target, error)
        }
    }
}
