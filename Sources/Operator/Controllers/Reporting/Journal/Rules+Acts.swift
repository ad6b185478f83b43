import Evidence
import Gate
import InterlockAPI
import JSON
import KubeCore

extension GuardPolicy {
    /// The author of a policy is not verified, so only the API server's audit log shows who changed it.
    func acts(now: Timestamp) -> [JournalEntry] {
        var acts = ObjectActs(Self.kind, metadata, now: now)
        let name = metadata.name
        acts.add(
            ActName.policyChanged, key: "\(metadata.generation)",
            message: "the policy is at generation \(metadata.generation)" + (spec.halt ? " and halts agents" : ""),
            policies: [name],
            details: [
                "spec": JournalContent.json(ofPolicy: spec.json),
                "labels": .object(JSONObject(metadata.labels.sorted { $0.key < $1.key }.map { ($0, .string($1)) })),
            ])
        if spec.halt {
            let person = metadata.annotations[InterlockKey.haltedBy]
            let reason = metadata.annotations[InterlockKey.haltReason] ?? ""
            acts.add(
                "Halted", key: "\(metadata.generation)",
                message: person.map { "\(reason) (unverified author: \($0))" } ?? reason, policies: [name])
        }
        return acts.entries
    }
}

extension PriceBook {
    func acts(now: Timestamp) -> [JournalEntry] {
        var acts = ObjectActs(Self.kind, metadata, now: now)
        acts.add(
            ActName.pricesChanged, key: "\(metadata.generation)",
            message: "\(spec.prices.count) prices in \(spec.currency)",
            details: ["spec": spec.json])
        return acts.entries
    }
}
