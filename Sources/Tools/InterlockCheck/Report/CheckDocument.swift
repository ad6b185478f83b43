import InterlockAPI
import InterlockReports
import JSON
import KubeCore
import Summaries

/// `check -o json`, as docs/reference/check.md describes it. Members are only added, and never removed or changed.
package enum CheckDocument {
    package static func json(_ report: CheckReport) -> JSONValue {
        [
            "apiVersion": "check.interlock.dev/v1", "answer": .string(report.answer.rawValue),
            "exitCode": .integer(Int64(report.exitCode?.rawValue ?? 0)),
            "summary": [
                "text": .string(report.summary), "policies": report.policyCount.json,
                "changes": report.changes.count.json, "allowed": report.count(.allowed).json,
                "approvalNeeded": report.count(.approvalNeeded).json, "denied": report.count(.denied).json,
                "invalid": report.count(.invalid).json, "unchanged": report.unchanged.json,
            ],
            "cost": CheckCost(report.changes).json,
            "changes": .array(report.changes.map(json)), "findings": .array(report.findings.map(json)),
        ]
    }

    private static func json(_ change: CheckedChange) -> JSONValue {
        var document: JSONObject = ["kind": .string(change.kind), "name": .string(change.name)]
        if !change.namespace.isEmpty { document["namespace"] = .string(change.namespace) }
        document["place"] = json(change.place)
        document["answer"] = .string(change.answer.rawValue)
        document["verdict"] = change.verdict.json
        if !change.advisories.isEmpty { document["advisories"] = change.advisories.json }
        if !change.approvals.needed.isEmpty { document["approvalsNeeded"] = change.approvals.needed.json }
        if let plan = change.plan {
            document["impact"] = plan.impact.json
            document["cost"] = plan.cost?.json
            document["reviewDigest"] = change.reviewDigest?.json
            // The other digests depend on the cluster.
            document["changes"] = .array(
                plan.changes.map { $0.json.merging(patch: ["digest": .null, "requestDigest": .null]) })
            var summary = change.summary?.json
            summary?["digest"] = nil
            document["summary"] = summary
        }
        return .object(document)
    }

    private static func json(_ finding: CheckFinding) -> JSONValue {
        var document: JSONObject = [
            "level": .string(name(of: finding.level)), "rule": .string(finding.rule),
            "message": .string(finding.message),
        ]
        if !finding.place.source.isEmpty { document["place"] = json(finding.place) }
        document["subject"] = finding.subject?.json
        document["code"] = finding.verdict?.code?.json
        document["values"] = finding.verdict.map { .object($0.values) }
        return .object(document)
    }

    private static func name(of level: CheckFinding.Level) -> String {
        switch level {
        case .invalid: "Invalid"
        case .denied: "Denied"
        case .approval: "ApprovalNeeded"
        case .warning: "Warning"
        case .note: "Note"
        }
    }

    private static func json(_ place: SourcePlace) -> JSONValue {
        var document: JSONObject = ["source": .string(place.source)]
        document["line"] = place.line?.json
        document["column"] = place.column?.json
        return .object(document)
    }
}
