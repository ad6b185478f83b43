import Gate
import InterlockAPI
import KubeCore
import Previews

extension PlanPreview {
    init(kind: ResourceKind, key: ObjectKey, gateResult: GateResult, isDigestFinal: Bool) {
        let answer: Answer =
            switch gateResult.admission {
            case .admitted: .admitted
            case .waiting(_, let needs): .approvalNeeded(needs)
            case .denied(_, _, let message): .denied(message)
            }
        self.init(kind: kind, key: key, answer: answer)
        plan = gateResult.assessment.plan
        verdict = gateResult.assessment.verdict
        approvals = gateResult.approvals
        // A preview does not read the admission policies, so it cannot tell whether approvals would count.
        for index in (approvals?.needed ?? []).indices { approvals?.needed[index].obstacle = nil }
        temporaryDenial = gateResult.temporaryDenial
        advisories = gateResult.assessment.advisories
        self.isDigestFinal = isDigestFinal
    }
}
