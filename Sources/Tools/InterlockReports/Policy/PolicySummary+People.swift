import Gate
import InterlockAPI
import KubeCore
import Text

extension PolicySummary {
    var approvals: [String] {
        spec.approvals.filter { !$0.requiresNoApproval }.map { rule in
            var text: String
            if rule.committee.isEmpty {
                text = "of \(Self.people(rule.quorum, rule.from))"
            } else {
                let seats = rule.committee.map { "\(Self.people($0.quorum, $0.from)) (\($0.name))" }
                text = "of \(Self.list(seats)), with each approver filling one seat"
            }
            if rule.separationOfDuties { text += ", not the requester" }
            if rule.requireJustification { text += ", with a justification" }
            if let longest = rule.maxGrant {
                text += longest > .seconds(0) ? ", or by a grant of at most \(longest)" : ", never by a grant"
            }
            switch rule.secondFactor {
            case .none: break
            case .securityKey: text += ", signed with a hardware key that requires a touch"
            case .securityKeyVerified: text += ", signed with a hardware key that requires a PIN or fingerprint"
            }
            let changes = rule.when == "true" ? "for every change" : "where \(rule.when)"
            return "\(text), \(changes); an approval is valid for \(rule.validFor) (\(rule.name))"
        }
    }

    /// Changes for which the baseline approval applies.
    var baseline: [String] {
        BaselineScope(spec) != nil
            ? ["\(Self.rest): someone other than the requester must approve them"] : []
    }

    private static let rest = "changes of High or Destructive impact that no approval rule covers"

    var people: [String] {
        spec.identities.map { identity in
            let names = identity.users.map { "user \($0)" } + identity.principals.map { "principal \($0)" }
            return "\(identity.person): \(Self.list(names))"
        }
    }

    /// Signers without a user in `identities`. They count as another person than that user.
    var strangers: [String] {
        let known = Set(spec.identities.filter { !$0.users.isEmpty }.flatMap(\.principals))
        let sets = spec.approvals.flatMap(\.approvers)
        return Set(sets.flatMap(\.signers).map(\.principal)).subtracting(known).sorted().map { principal in
            "signer \(principal) and that person's user: list both in one entry of spec.identities"
        }
    }

    /// Names that do not prove a person.
    var doubts: [String] { SeparationWarning.about(policy: spec).map(\.description) }

    var breakGlass: [String] {
        guard let terms = spec.breakGlass else { return [] }
        let who = terms.from.groups.map { "group \($0)" } + terms.from.users.map { "user \($0)" }
        return [
            """
            \(Self.list(who, "or")) can bypass these approvals and freezes for \(terms.validFor); another person must \
            review it within \(terms.reviewWithin)
            """
        ]
    }

    var escalations: [String] {
        guard let escalation = spec.escalateTo else { return [] }
        let webhook = escalation.webhook
        let place = webhook.url ?? webhook.urlFrom.map { "the address in file \($0.file)" } ?? "no address"
        let delay = escalation.after.milliseconds == 0 ? "" : " for \(escalation.after)"
        return [
            "\(place) (\(webhook.messageFormat.rawValue)) of denials, break-glass approvals, and changes that are pending\(delay)"
        ]
    }

    private static func people(_ quorum: Int, _ from: ApproverSet) -> String {
        var keys: [String] = []
        for signer in from.signers where !keys.contains("signer \(signer.principal)") {
            keys.append("signer \(signer.principal)")
        }
        let who =
            from.groups.map { "group \($0)" } + from.users.map { "user \($0)" } + keys
            + from.allowedSigners.map { "signers in key \($0.key) of ConfigMap \($0.configMap)" }
        let people = NumberText.count(quorum, "person", plural: "people")
        return people + (who.isEmpty ? "" : " from \(list(who, "or"))")
    }
}
