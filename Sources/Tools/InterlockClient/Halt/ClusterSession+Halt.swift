import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Summaries

/// The cluster before a halt starts or ends.
package struct HaltSituation: Sendable {
    var caller: Caller
    /// Nil if the policy does not exist yet.
    package var policy: GuardPolicy?
    /// Its `HaltPolicy`, if that exists.
    var keeper: GuardPolicy?
    /// Whether a halt needs a `HaltPolicy`, because a sync could end it.
    package var needsKeeper: Bool = false
    /// Whether the next sync would start the halt again.
    package var isHaltApplied: Bool = false
    /// The number of admitted tasks that are not complete; nil if the caller may not read tasks, or they are too many.
    package var applying: Int?
    /// The names of other halted policies.
    package var others: [String] = []
    /// Whether the API server rejects requests of agents during a halt; nil if the caller may not read that.
    package var isEnforcedByServer: Bool?
    /// Nil if the caller cannot find out.
    package var writeGuard: WriteGuard?

    /// What its halt stops.
    package var match: PolicyMatch { (policy ?? keeper)?.spec.match ?? PolicyMatch() }

    /// Nil unless the policy is halted.
    package var halt: HaltState? { HaltState.all(of: [policy, keeper].compactMap(\.self)).first(where: \.isHalted) }
}

extension ClusterSession {
    package func guardPolicies() async throws -> [GuardPolicy] {
        try await client.listAll(GuardPolicy.kind).objects.map(Self.policy)
    }

    package func haltStates() async throws -> [HaltState] { HaltState.all(of: try await guardPolicies()) }

    private static func policy(_ json: JSONValue) throws -> GuardPolicy {
        do throws(DecodingFailure) {
            return try GuardPolicy(json: json)
        } catch {
            let name = json[path: "metadata", "name"]?.stringValue ?? ""
            throw ClientError(.failed, "GuardPolicy \(printable(name)) cannot be read: \(printable("\(error)"))")
        }
    }

    package func haltSituation(_ name: String?) async throws -> HaltSituation {
        let all = try await guardPolicies()
        // Refusals name the policy that keeps a halt.
        let wanted =
            all.first { $0.metadata.name == name }.flatMap(HaltPolicy.subject) ?? name ?? HaltState.defaultPolicy
        var situation = HaltSituation(caller: try await caller())
        situation.keeper = all.first { HaltPolicy.subject(of: $0) == wanted }
        if let json = try await find(GuardPolicy.kind, namespace: nil, name: wanted) {
            situation.policy = try Self.policy(json)
            situation.needsKeeper =
                situation.policy?.spec.enforcement == .enforce
                && (wanted != HaltState.defaultPolicy || HaltPolicy.isApplied(json))
            situation.isHaltApplied = HaltPolicy.isHaltApplied(json)
        } else if name != nil, situation.halt == nil {
            let similar = Spelling.closest(to: wanted, among: HaltState.all(of: all).map(\.policy))
            let advice = similar.map { "did you mean \($0)?" } ?? "\(Invocation.command("list policies")) lists them"
            throw ClientError(.notFound, printable("there is no GuardPolicy \(wanted); \(advice)"))
        }
        situation.others = HaltState.all(of: all).filter { $0.isHalted && $0.policy != wanted }.map(\.policy)
        situation.applying = try await applyingTasks()
        situation.isEnforcedByServer = try await isHaltEnforcedByServer()
        situation.writeGuard = await writeGuard(now: .systemNow())
        return situation
    }

    /// Nil if there are more tasks than one page has: a halt must not wait for the list of the flood that it is to stop.
    private func applyingTasks() async throws -> Int? {
        do {
            let options = ListOptions(limit: Self.pageSize, dropsManagedFields: true)
            let page = try await client.list(AgentTask.kind, namespace: "", options: options)
            guard page.continueToken == nil else { return nil }
            return page.items.count { ListedObject($0, kind: AgentTask.kind).isRunning }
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
}
