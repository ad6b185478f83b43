import Findings
import InterlockAPI
import KubeCore

extension PolicyBound {
    /// Bounds on Jobs, and on the pods of other objects.
    static let jobs: [PolicyBound] = [
        names("images", \.images, of: "images") { $0.pods?.images ?? [] },
        PolicyBound("requireImageDigests", \.requireImageDigests, limits: changes) { isRequired, _ in
            BoundLimit(
                denies: isRequired ? ["images without a digest"] : [], problems: [],
                checks: isRequired ? [.target(withoutDigest)] : [])
        },
        names("serviceAccounts", \.serviceAccounts, of: "pods with service account") {
            $0.pods?.serviceAccounts ?? []
        },
        PolicyBound("maxJobGPUs", \.maxJobGPUs, limits: changes) { limit, _ in
            BoundLimit(
                denies: ["Jobs with more than \(limit) GPUs"], problems: problems(of: limit, atLeast: 0),
                checks: [
                    .target { change in
                        guard let job = change.job else { return [] }
                        guard let gpus = job.gpus else {
                            return [.jobGPUsUnknown(target: change.title, cause: job.problem ?? "")]
                        }
                        return gpus > limit ? [.jobHasTooManyGPUs(target: change.title, found: gpus, limit: limit)] : []
                    }
                ])
        },
        PolicyBound("maxJobDuration", \.maxJobDuration, limits: changes) { limit, _ in
            BoundLimit(
                denies: ["Jobs that may run longer than \(limit)"], problems: [],
                checks: [
                    .target { change in
                        guard let job = change.job else { return [] }
                        guard let duration = job.duration else {
                            return [.fieldRequired(target: change.title, field: "spec.activeDeadlineSeconds")]
                        }
                        return duration > limit
                            ? [.jobRunsTooLong(target: change.title, found: duration, limit: limit)] : []
                    }
                ])
        },
        PolicyBound("maxJobCost", \.maxJobCost, limits: changes) { limit, _ in
            BoundLimit(
                denies: ["Jobs whose GPUs may cost more than \(limit)"], problems: [],
                checks: [
                    .target { change in
                        guard let job = change.job else { return [] }
                        guard let cost = job.cost else {
                            return [.jobCostUnknown(target: change.title, cause: job.problem ?? "")]
                        }
                        return cost > limit ? [.jobCostsTooMuch(target: change.title, found: cost, limit: limit)] : []
                    }
                ])
        },
        PolicyBound("warmPools", \.warmPools, kind: .warmPool, limits: [.task("spec.sandbox")]) { bounds, _ in
            nameLimit(bounds, of: "sandboxes from warm pool") { list in
                .request { request in
                    request.warmPool.flatMap { list.denial(of: $0, isWarmPool: true) }
                }
            }
        },
    ]

    private static let changes: [LimitedField] = [.task("spec.changes")]

    private static func names(
        _ name: String, _ bounds: @escaping @Sendable (PolicyBounds) -> NameBounds?, of subject: String,
        _ names: @escaping @Sendable (DecodedChange) -> [String]
    ) -> PolicyBound {
        PolicyBound(name, bounds, limits: changes) { bounds, _ in
            nameLimit(bounds, of: subject) { list in
                .target { change in
                    names(change).compactMap { list.denial(of: $0, in: change.title) }
                }
            }
        }
    }

    private static func nameLimit(_ bounds: NameBounds, of subject: String, check: (NameList) -> BoundCheck)
        -> BoundLimit
    {
        let list = NameList(allow: bounds.allow, deny: bounds.deny, comparison: .exact, syntax: .text)
        let denied = list.deny.isEmpty ? [] : ["\(subject) \(list.deny.joined(separator: " or "))"]
        let others = list.allow.isEmpty ? [] : ["\(subject) other than \(list.allow.joined(separator: " or "))"]
        return BoundLimit(denies: denied + others, problems: list.problems, checks: [check(list)], names: list)
    }

    @Sendable
    private static func withoutDigest(_ change: DecodedChange) -> [Finding] {
        (change.pods?.images ?? []).filter { !$0.contains("@sha256:") }.map {
            .imageWithoutDigest(target: change.title, image: $0)
        }
    }
}
