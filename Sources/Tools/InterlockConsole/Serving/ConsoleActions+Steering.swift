import InterlockAPI
import InterlockClient
import KubeCore
import Text

/// Halts, and commands to rollouts.
extension ConsoleActions {
    /// The form names the place of the rollout that the user has seen.
    func steerRollout(_ form: [String: String]) async throws {
        guard let verb = RolloutCommand.Verb(rawValue: form["verb"] ?? ""), let namespace = form["namespace"],
            let name = form["name"], let place = form["place"]
        else { throw Self.incomplete }
        try await session.inNamespace(namespace).command(verb, name, at: place)
    }

    /// Without the name of a policy, it halts all changes.
    func halt(_ form: [String: String]) async throws {
        let reason = (form["reason"] ?? "").withoutOuterSpace
        guard !reason.isEmpty else { throw ClientError(.invalid, "nothing was halted: a reason is required") }
        let name = form["policy"].flatMap { $0.isEmpty ? nil : $0 }
        let situation = try await session.haltSituation(name)
        if name == nil, situation.policy?.spec.haltsEverything == false {
            throw ClientError(
                .conflict,
                "nothing was halted: GuardPolicy \(HaltState.defaultPolicy) does not stop every change; delete it, or choose a policy"
            )
        }
        _ = try await session.setHalt(true, situation, name: name, reason: reason)
    }

    /// The form names the beginning of the halt that the user has seen, so that it ends no later one.
    func resume(_ form: [String: String]) async throws {
        guard let name = form["policy"], !name.isEmpty, let since = form["since"] else { throw Self.incomplete }
        let situation = try await session.haltSituation(name)
        guard let halt = situation.halt else {
            throw ClientError(.conflict, "GuardPolicy \(name) is not halted")
        }
        guard halt.at?.description ?? "" == since else {
            throw ClientError(
                .conflict,
                "nothing was resumed: GuardPolicy \(name) was halted again after the page was loaded; reload the page")
        }
        _ = try await session.setHalt(false, situation, name: name, reason: nil)
    }
}
