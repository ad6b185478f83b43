import InterlockAPI

extension PolicyBound {
    /// Bounds on what a task asks for, and on how a target is built.
    static let requirements: [PolicyBound] = [
        PolicyBound("maxChangesPerTask", \.maxChangesPerTask, kind: .changeCount, limits: [.task("spec.changes")]) {
            limit, _ in
            BoundLimit(
                denies: ["more than \(limit) changes in one task"], problems: problems(of: limit, atLeast: 1),
                checks: [
                    .request { request, bound in
                        // A Terraform plan lists every resource, and most of them are no GPU capacity.
                        let count = request.changes.count { $0.kind != .cloudResource && $0.through == nil }
                        return count > limit
                            ? "\(count) changes in one task exceed the limit of \(limit) set by \(bound)" : nil
                    }
                ])
        },
        PolicyBound("maxLease", \.maxLease, limits: [.task("spec.lease"), .pool("lease")]) { limit, _ in
            BoundLimit(
                denies: ["leases longer than \(limit)"], problems: [],
                checks: [
                    .request { request, bound in
                        request.lease.flatMap { lease in
                            lease > limit ? "a lease of \(lease) exceeds the limit of \(limit) set by \(bound)" : nil
                        }
                    },
                    .target { change, bound in
                        guard let lease = change.pool?.lease, lease > limit else { return [] }
                        return ["a lease of \(lease) of \(change.title) is longer than the \(limit) of \(bound)"]
                    },
                ])
        },
        PolicyBound(
            "requireEncryptionAtRest", \.requireEncryptionAtRest,
            limits: [
                .pool("encryption.atRest"), .pool("encryption"), .agent("retrieval"), .cloudResource("stores"),
            ]
        ) { isRequired, _ in
            BoundLimit(
                denies: isRequired ? ["data that is not encrypted at rest"] : [], problems: [],
                checks: isRequired ? [.target(unencrypted)] : [])
        },
        PolicyBound("maxModelPrice", \.maxModelPrice, limits: [.agent("endpoints")]) { limit, _ in
            BoundLimit(
                denies: ["agents whose model costs more than \(limit) per million tokens"], problems: [],
                checks: [
                    .target { change, bound in
                        (change.agent?.endpoints ?? []).compactMap { endpoint in
                            let title = "endpoint \(endpoint.name) of \(change.title)"
                            guard let price = endpoint.price else {
                                return "\(title) must set its price, because \(bound) limits it"
                            }
                            return price > limit
                                ? "\(title) costs \(price) for a million tokens, more than the \(limit) of \(bound)"
                                : nil
                        }
                    }
                ])
        },
    ]

    /// Why a number cannot be a limit.
    static func problems(of limit: Int, atLeast least: Int) -> [String] {
        limit < least ? ["must be at least \(least), not \(limit)"] : []
    }

    @Sendable
    private static func unencrypted(_ change: DecodedChange, _ bound: String) -> [TargetDenial] {
        switch change.content {
        case .pool(_, let pool?):
            if pool.encryption?.atRest == true || change.unproven("encryption.atRest") != nil { return [] }
            return ["\(change.title) must set spec.encryption.atRest to true, as \(bound) requires"]
        case .agent(_, let agent?):
            return agent.retrieval.filter { !$0.encryptedAtRest }.map {
                TargetDenial(
                    message:
                        "retrieval index \($0.index) of \(change.title) is not encrypted at rest, as \(bound) requires",
                    value: $0.index)
            }
        case .cloudResource(_, let resource?):
            return resource.stores.filter { $0.isEncryptedAtRest == false }.map { store in
                let part = store.part.map { " (\($0))" } ?? ""
                return "\(store.kind) \(change.change.target)\(part) is not encrypted at rest, as \(bound) requires"
            }
        case .pool, .agent, .cloudResource, .object, .unreadable: return []
        }
    }
}
