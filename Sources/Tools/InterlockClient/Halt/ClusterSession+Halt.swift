import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime

/// The cluster before a halt starts or ends.
package struct HaltSituation: Sendable {
    var caller: Caller
    /// Nil if the policy does not exist yet.
    package var policy: GuardPolicy?
    /// The number of admitted tasks that are not complete; nil if the caller may not read tasks, or they are too many.
    package var applying: Int?
    /// The names of other halted policies.
    package var others: [String] = []
    /// Whether the API server rejects requests of agents during a halt; nil if the caller may not read that.
    package var isEnforcedByServer: Bool?
}

extension ClusterSession {
    package func haltStates() async throws -> [HaltState] {
        let list = try await client.listAll(GuardPolicy.kind)
        return try list.objects.map { HaltState(try Self.policy($0)) }
    }

    private static func policy(_ json: JSONValue) throws -> GuardPolicy {
        do throws(DecodingFailure) {
            return try GuardPolicy(json: json)
        } catch {
            let name = json[path: "metadata", "name"]?.stringValue ?? ""
            throw ClientError(.failed, "GuardPolicy \(printable(name)) cannot be read: \(printable("\(error)"))")
        }
    }

    package func haltSituation(_ name: String?) async throws -> HaltSituation {
        let wanted = name ?? HaltState.defaultPolicy
        var situation = HaltSituation(caller: try await caller())
        if let json = try await find(GuardPolicy.kind, namespace: nil, name: wanted) {
            situation.policy = try Self.policy(json)
        } else if name != nil {
            let similar = Spelling.closest(to: wanted, among: try await haltStates().map(\.policy))
            let advice = similar.map { "did you mean \($0)?" } ?? "\(Invocation.command("list policies")) lists them"
            throw ClientError(.notFound, printable("there is no GuardPolicy \(wanted); \(advice)"))
        }
        situation.others = try await haltStates().filter { $0.isHalted && $0.policy != wanted }.map(\.policy)
        situation.applying = try await applyingTasks()
        situation.isEnforcedByServer = try await isHaltEnforcedByServer()
        return situation
    }

    /// Nil if there are more tasks than one page has: a halt must not wait for the list of the flood that it is to stop.
    private func applyingTasks() async throws -> Int? {
        do {
            let options = ListOptions(limit: Self.pageSize, dropsManagedFields: true)
            let page = try await client.list(AgentTask.kind, namespace: "", options: options)
            guard page.continueToken == nil else { return nil }
            return page.items.count { ListedObject($0, kind: AgentTask.kind).phase == .applying }
        } catch {
            guard ClientError(error).kind == .forbidden else { throw error }
            return nil
        }
    }

    /// Whether the admission policy for halts is bound. Only the controller also compares its content.
    package func isHaltEnforcedByServer() async throws -> Bool? {
        let kind = ResourceKind(
            group: "admissionregistration.k8s.io", version: "v1", kind: "ValidatingAdmissionPolicyBinding",
            plural: "validatingadmissionpolicybindings", isNamespaced: false)
        do throws(APIError) {
            let bindings = try await client.listAll(kind).objects
            return bindings.contains { binding in
                binding[path: "metadata", "name"] == "interlock-halt"
                    && binding[path: "spec", "validationActions"]?.arrayValue?.contains("Deny") == true
            }
        } catch {
            guard error.isForbidden || error.isNotFound else { throw error }
            return error.isNotFound ? false : nil
        }
    }

    /// Starts or ends a halt, and creates the default policy if it does not exist.
    package func setHalt(_ halt: Bool, _ situation: HaltSituation, name: String?, reason: String?) async throws
        -> HaltState
    {
        let wanted = name ?? HaltState.defaultPolicy
        let now = Timestamp.systemNow()
        let written: JSONValue
        do throws(APIError) {
            if let policy = situation.policy {
                written = try await client.mergePatch(
                    GuardPolicy.kind, name: wanted,
                    patch: HaltPatch.patch(
                        halt: halt, reason: reason, by: situation.caller, at: now,
                        // A halt must not fail because of another write. A resume must be for the policy that was shown.
                        version: halt ? nil : policy.metadata.resourceVersion))
            } else {
                written = try await client.create(
                    GuardPolicy.kind, object: HaltPatch.newPolicy(reason: reason, by: situation.caller, at: now))
            }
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
        let result = HaltState(try Self.policy(written))
        guard result.isHalted == halt else {
            throw ClientError(
                .conflict, "the API server stored halt: \(result.isHalted) on GuardPolicy \(printable(wanted))")
        }
        return result
    }
}
