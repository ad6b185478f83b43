import InterlockAPI
import KubeCore
import SSHSignature

extension PolicyCheck {
    mutating func check(_ approvals: [ApprovalRule]) {
        var names: Set<String> = []
        for (index, rule) in approvals.enumerated() {
            let field = "approvals[\(index)]"
            if rule.name.isEmpty { report("\(field).name", "is empty") }
            if !names.insert(rule.name).inserted { report("\(field).name", "\(rule.name) is listed twice") }
            if rule.validFor.milliseconds < 1 { report("\(field).validFor", "must be longer than 0") }
            if rule.requiresNoApproval, rule.committee.isEmpty, rule.from == ApproverSet() { continue }
            if rule.committee.isEmpty {
                check(rule.from, quorum: rule.quorum, field)
            } else {
                checkCommittee(rule, field)
            }
            if rule.secondFactor != .none, !rule.approvers.allSatisfy(\.hasSigners) {
                report(
                    "\(field).secondFactor",
                    "\(rule.secondFactor.rawValue) requires signatures: add signers or allowedSigners")
            }
        }
    }

    private mutating func checkCommittee(_ rule: ApprovalRule, _ field: String) {
        if rule.from != ApproverSet() { report("\(field).from", "cannot be used with a committee: remove one of them") }
        if rule.quorum != 1 {
            report("\(field).quorum", "cannot be used with a committee: each seat has its own quorum")
        }
        var names: Set<String> = []
        for (index, seat) in rule.committee.enumerated() {
            let field = "\(field).committee[\(index)]"
            if seat.name.isEmpty { report("\(field).name", "is empty") }
            if !names.insert(seat.name).inserted { report("\(field).name", "\(seat.name) is listed twice") }
            check(seat.from, quorum: seat.quorum, field)
        }
    }

    /// - Parameter field: of the rule or the seat.
    private mutating func check(_ from: ApproverSet, quorum: Int, _ field: String) {
        if quorum < 1 { report("\(field).quorum", "must be at least 1, not \(quorum)") }
        let people = Set(from.users).union(from.signers.map(\.principal)).count
        if from == ApproverSet() {
            report("\(field).from", "must list at least one approver")
        } else if from.groups.isEmpty, from.allowedSigners.isEmpty, quorum > people {
            report("\(field).quorum", "\(quorum) cannot be reached: spec.\(field).from lists \(people)")
        }
        for (index, signer) in from.signers.enumerated() {
            do throws(SSHSignatureError) {
                _ = try PublicKey(openSSH: signer.publicKey)
            } catch {
                report("\(field).from.signers[\(index)].publicKey", "\(error)")
            }
        }
    }

    mutating func check(_ identities: [PersonIdentity]) {
        var people: [String: String] = [:]
        var labels: Set<String> = []
        for (index, identity) in identities.enumerated() {
            let field = "identities[\(index)]"
            if !labels.insert(identity.person).inserted {
                report("\(field).person", "\(identity.person.shown) is listed twice")
            }
            for name in Set(identity.users + identity.principals).sorted() {
                guard let other = people.updateValue(identity.person, forKey: name), other != identity.person else {
                    continue
                }
                report(field, "\(name.shown) is listed for both \(other.shown) and \(identity.person.shown)")
            }
        }
    }

    mutating func check(_ terms: BreakGlass) {
        let (shortest, longest) = (DurationString.minutes(1), DurationString.hours(720))
        if terms.validFor.milliseconds < 1 || terms.validFor > .hours(1) {
            report("breakGlass.validFor", "must be longer than 0 and at most 1h, not \(terms.validFor)")
        }
        if !(shortest...longest).contains(terms.reviewWithin) {
            report("breakGlass.reviewWithin", "must be between 1m and 720h, not \(terms.reviewWithin)")
        }
        if terms.from.groups.isEmpty, terms.from.users.isEmpty {
            report("breakGlass.from", "must list at least one user or group")
        }
    }
}

extension ApprovalRule {
    /// The approvers of the rule, or of each seat of its committee.
    public var approvers: [ApproverSet] { committee.isEmpty ? [from] : committee.map(\.from) }
}
