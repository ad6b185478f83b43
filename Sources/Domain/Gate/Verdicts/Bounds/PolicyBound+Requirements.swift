import Findings
import InterlockAPI

extension PolicyBound {
    /// Bounds on what a task asks for, and on how a target is built.
    static let requirements: [PolicyBound] = [
        PolicyBound("maxChangesPerTask", \.maxChangesPerTask, kind: .changeCount, limits: [.task("spec.changes")]) {
            limit, _ in
            BoundLimit(
                denies: ["more than \(limit) changes in one task"], problems: problems(of: limit, atLeast: 1),
                checks: [
                    .request { request in
                        // A Terraform plan lists every resource, and most of them are no GPU capacity.
                        let count = request.changes.count { $0.kind != .cloudResource && $0.through == nil }
                        return count > limit
                            ? .tooManyChanges(found: count, limit: limit) : nil
                    }
                ])
        },
        PolicyBound("maxLease", \.maxLease, limits: [.task("spec.lease"), .pool("lease")]) { limit, _ in
            BoundLimit(
                denies: ["leases longer than \(limit)"], problems: [],
                checks: [
                    .request { request in
                        request.lease.flatMap { lease in
                            lease > limit ? .leaseTooLong(target: nil, found: lease, limit: limit) : nil
                        }
                    },
                    .target { change in
                        let planned: PlannedLease? = change.change.state.lease
                        // The length of a grant, or of a running lease, was checked when that began.
                        let isNew: Bool = planned?.start != .continued && !change.change.state.isGranted
                        guard let lease = change.pool?.lease ?? (isNew ? planned?.length : nil), lease > limit else {
                            return []
                        }
                        return [.leaseTooLong(target: change.title, found: lease, limit: limit)]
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
                    .target { change in
                        (change.agent?.endpoints ?? []).compactMap { endpoint in
                            guard let price = endpoint.price else {
                                return .modelWithoutPrice(target: change.title, endpoint: endpoint.name)
                            }
                            guard price > limit else { return nil }
                            return .modelTooExpensive(
                                target: change.title, endpoint: endpoint.name, found: price, limit: limit)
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
    private static func unencrypted(_ change: DecodedChange) -> [Finding] {
        switch change.content {
        case .pool(_, let pool?):
            if pool.encryption?.atRest == true || change.unproven("encryption.atRest") != nil { return [] }
            return [.poolNotEncrypted(target: change.title)]
        case .agent(_, let agent?):
            return agent.retrieval.filter { !$0.encryptedAtRest }.map {
                .indexNotEncrypted(target: change.title, index: $0.index)
            }
        case .cloudResource(_, let resource?):
            return resource.stores.filter { $0.isEncryptedAtRest == false }.map { store in
                let part = store.part.map { " (\($0))" } ?? ""
                return .storeNotEncrypted(store: "\(store.kind) \(change.change.target)\(part)")
            }
        case .pool, .agent, .cloudResource, .object, .unreadable: return []
        }
    }
}
