import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime

extension ClusterSession {
    /// Starts or ends a halt, and creates the default policy if it does not exist.
    package func setHalt(_ halt: Bool, _ situation: HaltSituation, name: String?, reason: String?) async throws
        -> HaltState
    {
        let wanted = situation.policy?.metadata.name ?? situation.halt?.policy ?? name ?? HaltState.defaultPolicy
        let written: [JSONValue]
        do throws(APIError) {
            written = try await halt ? start(situation, reason: reason) : end(situation)
        } catch {
            if !halt, error.isConflict {
                throw ClientError(
                    .conflict, "GuardPolicy \(printable(wanted)) has changed since it was shown; run the command again")
            }
            throw ClientError(
                ClientError.Kind(of: error),
                APIErrorMessage.message(
                    error, action: "\(halt ? "halt" : "resume") GuardPolicy \(wanted)", kind: GuardPolicy.kind,
                    key: ObjectKey(name: wanted), caller: situation.caller, role: nil))
        }
        let policies = try written.map(GuardPolicy.init(json:))
        guard let result = HaltState.all(of: policies).first ?? policies.first.map(HaltState.init),
            result.isHalted == halt
        else {
            throw ClientError(.conflict, "the API server stored halt: \(!halt) on GuardPolicy \(printable(wanted))")
        }
        return result
    }

    /// Either write halts, so one that fails does not prevent the other. The role interlock-halter allows only the first.
    private func start(_ situation: HaltSituation, reason: String?) async throws(APIError) -> [JSONValue] {
        let (caller, now) = (situation.caller, Timestamp.systemNow())
        guard let policy = situation.policy else {
            // The policy was pruned during its halt.
            if let keeper = situation.keeper, keeper.spec.halt { return [keeper.json] }
            return [
                try await client.create(
                    GuardPolicy.kind, object: HaltPatch.newPolicy(reason: reason, by: caller, at: now))
            ]
        }
        // If this fails, the result says that a sync can end the halt.
        let kept =
            situation.needsKeeper
            ? try? await keep(
                HaltPolicy.manifest(for: policy, reason: reason, by: caller, at: now), replacing: situation.keeper)
            : nil
        do {
            // Without a resource version: a halt must not fail because of another write.
            let patch = HaltPatch.patch(halt: true, reason: reason, by: caller, at: now)
            return [try await client.mergePatch(GuardPolicy.kind, name: policy.metadata.name, patch: patch)]
                + [kept].compactMap(\.self)
        } catch {
            guard let kept else { throw error }
            return [kept]
        }
    }

    private func keep(_ manifest: JSONValue, replacing earlier: GuardPolicy?) async throws(APIError) -> JSONValue {
        guard let earlier else { return try await client.create(GuardPolicy.kind, object: manifest) }
        let patch: JSONValue = [
            ["op": "add", "path": "/spec", "value": manifest["spec"] ?? [:]],
            ["op": "add", "path": "/metadata/annotations", "value": manifest[path: "metadata", "annotations"] ?? [:]],
        ]
        return try await client.jsonPatch(GuardPolicy.kind, name: earlier.metadata.name, patch: patch)
    }

    /// Both writes are for the versions that were shown.
    private func end(_ situation: HaltSituation) async throws(APIError) -> [JSONValue] {
        var policy = situation.policy?.json
        if let shown = situation.policy {
            // A sync that resets spec.halt leaves the annotations, which would name the author of the next halt.
            let isNeeded = shown.spec.halt || situation.keeper == nil
            let patch = HaltPatch.patch(
                halt: false, reason: nil, by: situation.caller, at: .systemNow(),
                version: shown.metadata.resourceVersion)
            do {
                if isNeeded || HaltState(shown).by != nil { policy = try await write(patch, to: shown) }
            } catch {
                // The role interlock-halter may not edit the policy, but must be able to end the halt.
                guard !isNeeded, error.isForbidden else { throw error }
            }
        }
        guard let keeper = situation.keeper else { return [policy].compactMap(\.self) }
        let ended = try await write(HaltPolicy.ending(keeper), to: keeper)
        do {
            _ = try await client.delete(GuardPolicy.kind, name: keeper.metadata.name)
        } catch {
            // It does nothing any more, and the next halt uses it again.
            guard error.isForbidden || error.isNotFound else { throw error }
        }
        return [policy ?? ended]
    }

    /// Fails with a conflict if the spec or the annotations have changed. The controller writes the status at any time.
    private func write(_ patch: JSONValue, to shown: GuardPolicy) async throws(APIError) -> JSONValue {
        var version = JSONValue.string(shown.metadata.resourceVersion)
        var attempts = 5
        while true {
            do {
                return try await client.mergePatch(
                    GuardPolicy.kind, name: shown.metadata.name,
                    patch: patch.merging(patch: ["metadata": ["resourceVersion": version]]))
            } catch {
                attempts -= 1
                guard error.isConflict, attempts > 0,
                    let current = try await client.get(GuardPolicy.kind, name: shown.metadata.name)["metadata"],
                    ["uid", "generation", "annotations"].allSatisfy({ current[$0] == shown.metadata.json[$0] }),
                    let newer = current["resourceVersion"]
                else { throw error }
                version = newer
            }
        }
    }
}
