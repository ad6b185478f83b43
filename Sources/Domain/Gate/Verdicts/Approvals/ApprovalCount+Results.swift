import InterlockAPI
import Text

extension ApprovalCount {
    private static let maximumListed = 128
    /// The limit for annotations under their authors' own keys. There are never more of them than users who can
    /// approve.
    private static let maximumProven = 512

    /// For each requirement, how many places of each seat are taken.
    private func taken() -> [[Int]] {
        zip(requirements, approvers).map { requirement, approvers in
            // Sorted by name, so that the open seat does not depend on the order of approvals.
            let people = approvers.map { ($0.value.sorted(), name(of: $0.key)) }.sorted { $0.1 < $1.1 }.map(\.0)
            return SeatMatching(places: requirement.seats.map(\.quorum), people: people).taken
        }
    }

    private func name(of person: IdentityMap.ID) -> String {
        var people = people
        return approvals.filter { people.author(of: $0) == person }.map(\.given.by).min() ?? ""
    }

    /// Approvals that count, and as many others as fit into a status.
    private var listed: [GivenApproval] {
        let all = approvals.map(\.given)
        // The status records when each approval was first seen. An approval that is dropped from the status would
        // restart its expiry, so verified approvals take priority over signatures, which any user can add.
        var proven = Self.maximumProven
        var room = Self.maximumListed - all.count(where: \.counts)
        return all.filter { given in
            if given.counts { return true }
            if given.method == .apiServer, proven > 0 {
                proven -= 1
                return true
            }
            room -= 1
            return room >= 0
        }
    }

    var status: ApprovalStatus {
        var status = ApprovalStatus()
        status.needed = zip(requirements, taken()).flatMap { requirement, taken in
            zip(requirement.seats, taken).map { seat, have in
                var need = ApprovalNeed()
                need.rule = requirement.rule
                need.seat = seat.name
                need.quorum = seat.quorum
                need.have = have
                need.from = requirement.approvers(of: seat)
                need.names = seat.from == ApproverSet() ? [need.from] : seat.from.listed.map(\.name)
                need.obstacle = have < seat.quorum ? reasonAgainstAll(requirement, seat) : nil
                return need
            }
        }
        status.given = listed
        let named = Set(status.given.filter { $0.method != .unverified || $0.counts }.map(\.digest))
        status.terms = known.all.filter { named.contains(DigestDigits.whole($0.digest)) }
        return status
    }

    /// The requirements that are not satisfied, with a phrase about each open seat.
    var missing: [(requirement: ApprovalRequirement, phrase: String)] {
        taken().enumerated().compactMap { index, taken in
            let requirement = requirements[index]
            let phrases = zip(requirement.seats, taken).compactMap { seat, have in
                phrase(requirement, seat, have: have)
            }
            guard !phrases.isEmpty else { return nil }
            return (requirement, (phrases + [repetitions[index]].compactMap(\.self)).joined(separator: "; "))
        }
    }

    private func phrase(_ requirement: ApprovalRequirement, _ seat: ApprovalRequirement.Seat, have: Int) -> String? {
        guard have < seat.quorum else { return nil }
        let open = seat.quorum - have
        let more = have == 0 ? "" : "more "
        let place = requirement.rule + (seat.name.map { ", seat \($0)" } ?? "")
        let count = "\(NumberText.count(open, more + "approval")) from \(requirement.approvers(of: seat)) (\(place))"
        if let reason = reasonAgainstAll(requirement, seat) { return "\(count), but \(reason)" }
        return count
    }

    /// Why no approval can fill a seat now; nil if one can.
    private func reasonAgainstAll(_ requirement: ApprovalRequirement, _ seat: ApprovalRequirement.Seat) -> String? {
        if case .none(let reason) = trust, !seat.from.hasSigners { return reason }
        if let reason = requirement.reasonAgainstAll(requester: requester) { return reason }
        return signerFiles.missing(among: seat.from.allowedSigners)?.message
    }
}
