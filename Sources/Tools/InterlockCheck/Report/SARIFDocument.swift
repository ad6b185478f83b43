import Gate
import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeCore
import Text

/// `check -o sarif`: SARIF 2.1.0 (OASIS), for code scanning services.
package enum SARIFDocument {
    package static func json(_ report: CheckReport) -> JSONValue {
        // Code scanning services reject a file if one result has no location.
        let findings = report.findings.filter { !$0.place.source.isEmpty }
        let remarks = report.findings.filter { $0.place.source.isEmpty }
        var rules: [String] = []
        for finding in findings where !rules.contains(finding.rule) { rules.append(finding.rule) }
        let indices = Dictionary(uniqueKeysWithValues: zip(rules, rules.indices))
        return [
            "$schema": "https://json.schemastore.org/sarif-2.1.0.json", "version": "2.1.0",
            "runs": [
                [
                    "tool": [
                        "driver": [
                            "name": "interlock", "semanticVersion": .string(InterlockVersion.text),
                            "rules": .array(rules.map { rule($0, findings) }),
                        ]
                    ],
                    "columnKind": "unicodeCodePoints",
                    "invocations": [
                        [
                            "executionSuccessful": .bool(report.answer != .invalid),
                            "exitCode": .integer(Int64(report.exitCode?.rawValue ?? 0)),
                            "toolExecutionNotifications": .array(remarks.map(notification)),
                        ]
                    ],
                    "results": .array(results(findings, indices)),
                ]
            ],
        ]
    }

    private static func rule(_ id: String, _ findings: [CheckFinding]) -> JSONValue {
        let parts = id.split(separator: "/", maxSplits: 1).map(String.init)
        let own = findings.filter { $0.rule == id }
        let levels = own.map(\.level)
        // A policy may be called manifest or check, too.
        let isOfCheck = own.allSatisfy { $0.verdict == nil }
        let words =
            switch parts.first {
            case "manifest" where isOfCheck: "The input is valid"
            case "check" where isOfCheck && id == "check/nodepool": "The worst-case size and cost of a NodePool"
            case "check" where isOfCheck: "All values that the rules need are known"
            case RuleName.baseline: "The built-in rule \(parts.last ?? id)"
            case RuleName.task: "The task's own limit \(parts.last ?? id)"
            default: "Rule \(parts.last ?? id) of GuardPolicy \(parts.first ?? id)"
            }
        return [
            "id": .string(id), "shortDescription": message(words),
            "defaultConfiguration": [
                "level": .string(levels.contains { level(of: $0) == "error" } ? "error" : "warning")
            ],
        ]
    }

    private static func results(_ findings: [CheckFinding], _ indices: [String: Int]) -> [JSONValue] {
        var seen: [String: Int] = [:]
        return findings.map { finding in
            let identity = "\(finding.rule)\n\(finding.subject ?? finding.place.source)\n\(finding.message)"
            let occurrence = seen[identity, default: 0]
            seen[identity] = occurrence + 1
            return [
                "ruleId": .string(finding.rule), "ruleIndex": (indices[finding.rule] ?? 0).json,
                "level": .string(level(of: finding.level)), "message": message(finding.fullMessage),
                "locations": [location(of: finding)],
                // Without the line, so that a moved object keeps its findings.
                "partialFingerprints": [
                    "interlockFinding/v1": .string(ContentDigest.sha256(.string("\(identity)\n\(occurrence)")))
                ],
            ]
        }
    }

    /// Findings about the check as a whole.
    private static func notification(_ finding: CheckFinding) -> JSONValue {
        [
            "descriptor": ["id": .string(finding.rule)], "level": .string(level(of: finding.level)),
            "message": message(finding.fullMessage),
        ]
    }

    /// Also in a plain message, brackets make a link and braces a placeholder (sections 3.11.5 and 3.11.6).
    private static func message(_ text: String) -> JSONValue {
        let escaped = TerminalText.lines(text).joined(separator: "\n").replacingScalars { scalar in
            switch scalar {
            case "\\", "[", "]": "\\\(scalar)"
            case "{", "}": "\(scalar)\(scalar)"
            default: nil
            }
        }
        return ["text": .string(escaped)]
    }

    private static func location(of finding: CheckFinding) -> JSONValue {
        // A finding about a whole file is at its beginning.
        var region: JSONObject = ["startLine": (finding.place.line ?? 1).json]
        region["startColumn"] = finding.place.column?.json
        var location: JSONObject = [
            "physicalLocation": [
                "artifactLocation": ["uri": .string(uri(of: finding.place.source))], "region": .object(region),
            ]
        ]
        if let subject = finding.subject {
            location["logicalLocations"] = [
                ["fullyQualifiedName": .string(TerminalText.line(subject)), "kind": "resource"]
            ]
        }
        return .object(location)
    }

    private static func level(of level: CheckFinding.Level) -> String {
        switch level {
        case .invalid, .denied: "error"
        case .approval, .warning: "warning"
        case .note: "note"
        }
    }

    /// A relative reference, or a file URI for an absolute path (RFC 3986).
    static func uri(of source: String) -> String {
        var path = PercentEncoding.encode(source, except: "-._~/")
        while path.hasPrefix("./") { path = String(path.dropFirst(2)) }
        return (path.hasPrefix("/") ? "file://" : "") + path
    }
}
