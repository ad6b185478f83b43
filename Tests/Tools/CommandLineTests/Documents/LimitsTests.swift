import Foundation
import RepositoryRoot
import Testing

/// Reads the sources as text, because many limits are private, or arguments, or in manifests.
@Suite("The table of limits")
struct LimitsTests {
    /// For a row of the table: the file, and the texts that lead to the number in it.
    private static let sources: [String: [String]] = [
        "manifest, policy test or price list": [
            "Sources/Tools/InterlockCheck/Input/InputFiles.swift", "maximumBytes = ",
        ],
        "files in the folders of one option": [
            "Sources/Tools/InterlockCheck/Input/InputFiles.swift", "maximumFiles = ",
        ],
        "surplus nodes that are chosen at once": [
            "Sources/Domain/Providers/Capacity/Removal/Departures.swift", "maximumChosen = ",
        ],
        "other nodes that go, and whose pods are read": [
            "Sources/Domain/Providers/Capacity/Removal/Departures.swift", "maximumWatched = ",
        ],
        "levels of folders": ["Sources/Tools/InterlockCheck/Input/InputFiles.swift", "maximumDepth = "],
        "levels of YAML or JSON": ["Sources/Base/YAML/YAMLParser.swift", "maximumDepth: Int = "],
        "what YAML aliases and merges add to a file": [
            "Sources/Base/YAML/YAMLParser.swift", "maximumExpansion: Int = ",
        ],
        "rows of a price list": ["Sources/Tools/InterlockPrices/CSV/CSVDocument.swift", "maximumRows = "],
        "cells in a row of a price list": ["Sources/Tools/InterlockPrices/CSV/CSVDocument.swift", "maximumCells = "],
        "kubeconfig": ["Sources/Kubernetes/KubeClient/Configuration/Kubeconfig.swift", "maximumBytes = "],
        "certificate or key of a kubeconfig": [
            "Sources/Kubernetes/KubeClient/Configuration/TLSFiles.swift", "limit: ",
        ],
        "token file of a kubeconfig": [
            "Sources/Kubernetes/KubeClient/Configuration/Credentials.swift", "read(path, limit: ",
        ],
        "output of a login plugin": [
            "Sources/Kubernetes/KubeClient/Configuration/ExecPlugin+Run.swift", "outputLimit = ",
        ],
        "file with a key or token of the journal": ["Sources/Tools/InterlockClient/Files/UserFile.swift", "limit: "],
        "line of the journal": ["Sources/Domain/Evidence/Files/JournalReader.swift", "maximumLine = "],
        "list of allowed signers": ["Sources/Base/SSHSignature/Signers/AllowedSigners.swift", "maximumText = "],
        "plan": ["Sources/Domain/Terraform/Plan/TerraformPlan.swift", "maximumBytes: Int = "],
        "JSON values in a plan": ["Sources/Domain/Terraform/Plan/TerraformPlan.swift", "maximumValues: Int = "],
        "levels of a plan": ["Sources/Domain/Terraform/Plan/PlanText.swift", "maximumDepth = "],
        "resources in a plan": ["Sources/Domain/Terraform/Plan/PlanReader.swift", "maximumResources = "],
        "resources that change": ["Sources/Domain/Terraform/Plan/TerraformPlan.swift", "maximumChanges: Int = "],
        "GPU machines and groups of them, changed or not; a group counts once for each type": [
            "Sources/Domain/Terraform/Plan/TerraformPlan.swift", "maximumChanges: Int = ",
        ],
        "file of `--source`": [
            "Sources/Tools/InterlockCheck/Judging/Terraform/TerraformSource.swift", "maximumBytes = ",
        ],
        "files of `--source`": [
            "Sources/Tools/InterlockCheck/Judging/Terraform/TerraformSource.swift", "maximumFiles = ",
        ],
        "changes in a task": [
            "Sources/Domain/InterlockAPI/AgentTask/AgentTaskSpec.swift", "\"changes\"", ".maximumItems(",
        ],
        "checks of a task": [
            "Sources/Domain/InterlockAPI/AgentTask/AgentTaskSpec.swift", "\"verify\"", ".maximumItems(",
        ],
        "characters of a task's objective": [
            "Sources/Domain/InterlockAPI/AgentTask/AgentTaskSpec.swift", "\"objective\"", ".maximumLength(",
        ],
        "characters of a task's justification": [
            "Sources/Domain/InterlockAPI/AgentTask/AgentTaskSpec.swift", "\"justification\"", ".maximumLength(",
        ],
        "characters of a check's query": [
            "Sources/Domain/InterlockAPI/AgentTask/Verification.swift", "\"query\"", ".maximumLength(",
        ],
        "characters of an agent's prompt": [
            "Sources/Domain/InterlockAPI/AgentConfig/AgentConfigSpec.swift", "\"text\"", ".maximumLength(",
        ],
        "prices in a PriceBook": [
            "Sources/Domain/InterlockAPI/PriceBook/PriceBook.swift", "\"prices\"", ".maximumItems(",
        ],
        "instance types in a PriceBook": [
            "Sources/Domain/InterlockAPI/PriceBook/PriceBook.swift", "\"instanceTypes\"", ".maximumItems(",
        ],
        "devices in a PriceBook": [
            "Sources/Domain/InterlockAPI/PriceBook/PriceBook.swift", "\"devices\"", ".maximumItems(",
        ],
        "workloads with GPUs that count at a time": [
            "Sources/Domain/InterlockAPI/SpendLedger/CountedWorkload.swift", "maximumKept = ",
        ],
        "annotations of an object": ["Sources/Domain/InterlockAPI/Admission/Stamps.swift", "maximumAnnotations = "],
        "characters of an approval": ["manifests/admission/validating/approvals.yaml", "size(variables.after[k]) <= "],
        "characters of a signed approval": ["manifests/admission/validating/approvals.yaml", "orValue('').size() <= "],
        "leases of a pool": ["Sources/Domain/Gate/Leases/LeaseAdoption.swift", "maximumLeases = "],
        "characters of a policy's expression": [
            "Sources/Domain/InterlockAPI/GuardPolicy/PolicyRules.swift", "\"expression\"", ".maximumLength(",
        ],
        "levels of an expression": ["Sources/Base/CEL/Environment.swift", "maximumDepth = "],
        "cost of an expression": ["Sources/Domain/Gate/Rules/RuleLimits.swift", "perExpression: UInt64 = "],
        "cost of a policy's expressions for one task, edit or plan": [
            "Sources/Domain/Gate/Rules/RuleLimits.swift", "perPolicy: UInt64 = ",
        ],
        "MCP message, over HTTP or standard input": ["Sources/Network/MCP/MCPServer.swift", "maximumMessageBytes = "],
        "form of the console": ["Sources/Tools/InterlockConsole/RunningConsole.swift", "maximumBodyBytes: "],
        "request to the webhook": [
            "Sources/Operator/Controllers/Admission/Webhook/StampWebhook.swift", "maximumBodyBytes: ",
        ],
        "HTTP headers": ["Sources/Network/HTTPServer/HTTPServer+Configuration.swift", "maximumHeaderBytes: Int = "],
        "values in an OTLP request": ["Sources/Network/OpenTelemetry/SpanAllowance.swift", "maximumValues = "],
        "spans in an OTLP request": ["Sources/Network/OpenTelemetry/SpanAllowance.swift", "maximumSpans = "],
        "OTLP requests at the same time, together": [
            "Sources/Operator/Controllers/Reporting/AgentCalls/SpanAnswer.swift", "maximumTotalBodyBytes = ",
        ],
        "acts that wait for the journal's disk": [
            "Sources/Operator/Controllers/Shared/Acts/JournalQueue.swift", "let maximum = ",
        ],
        "hours that a check's query looks back, and hours of its `for`": [
            "Sources/Operator/Controllers/Resources/AgentTask/Checks/CheckRules.swift",
            "longestPeriod = DurationString.hours(",
        ],
        "hours of a check's `timeout`": [
            "Sources/Operator/Controllers/Resources/AgentTask/Checks/CheckRules.swift",
            "longestTimeout = DurationString.hours(",
        ],
        "OTLP request, packed and unpacked": [
            "Sources/Operator/Controllers/Reporting/AgentCalls/SpanAnswer.swift", "maximumBodyBytes = ",
        ],
        "reported calls that wait for their task": [
            "Sources/Operator/Controllers/Reporting/AgentCalls/AgentCallMatcher.swift", "maximumWaiting = ",
        ],
        "size of these calls": [
            "Sources/Operator/Controllers/Reporting/AgentCalls/AgentCallMatcher.swift", "maximumWaitingBytes = ",
        ],
        "calls of one task in the journal": [
            "Sources/Operator/Controllers/Reporting/AgentCalls/AgentCallReceiver.swift", "maximumRecorded = ",
        ],
        "prompt or answer of a call in the journal": [
            "Sources/Operator/Controllers/Reporting/AgentCalls/AgentCall.swift", "maximumBytes = ",
        ],
        "answer of the API server": [
            "Sources/Network/HTTP/HTTPClient+Configuration.swift", "maximumBodyBytes: Int = ",
        ],
        "event of a watch": [
            "Sources/Kubernetes/KubeClient/Client/APIClient+Configuration.swift", "maximumEventBytes: Int = ",
        ],
        "answer of Prometheus": ["Sources/Network/Prometheus/PrometheusClient.swift", "maximumAnswerBytes: Int = "],
        "answer of a model": ["Sources/Tools/InterlockAgentTools/Propose/ModelClient.swift", "maximumAnswerBytes = "],
        "answer of OpenCost": ["Sources/Tools/InterlockPrices/OpenCost/OpenCostClient.swift", "maximumBytes = "],
        "answer of a bucket": ["Sources/Network/ObjectStorage/Bucket.swift", "maximumBodyBytes: "],
        "answer of an OIDC provider": [
            "Sources/Kubernetes/KubeClient/Configuration/OIDCRefresh.swift", "maximumBodyBytes: ",
        ],
    ]

    private static func text(_ path: String) throws -> String {
        try String(contentsOf: repositoryRoot.appending(path: path), encoding: .utf8)
    }

    /// As in `10,000`, `16 MiB`, `10_000` or `16 << 20`.
    private static func number(beginning text: Substring) -> Int? {
        let plain = String(text.prefix(40)).replacing(" KiB", with: " << 10").replacing(" MiB", with: " << 20")
        guard let match = plain.prefixMatch(of: /(\d+(?:[_,]\d{3})*)(?: << (\d+))?/) else { return nil }
        let shift = match.output.2.flatMap { Int($0) } ?? 0
        return Int(String(match.output.1).filter(\.isNumber)).map { $0 << shift }
    }

    @Test("each number of the manual is the one in the source")
    func numbers() throws {
        var table: [String: Int] = [:]
        for line in try Self.text("docs/reference/limits.md").split(separator: "\n") where line.hasPrefix("| ") {
            let cells = line.dropFirst(2).split(separator: " | ")
            if cells.count == 3 { table[String(cells[0])] = Self.number(beginning: cells[1]) }
        }
        for (input, way) in Self.sources {
            var rest = try Self.text(way[0])[...]
            for mark in way.dropFirst() {
                let found = try #require(rest.firstRange(of: mark), "\(way[0]) has no \(mark)")
                rest = rest[found.upperBound...]
            }
            let number = try #require(Self.number(beginning: rest), "\(input)")
            #expect(table[input] == number, "\(input)")
        }
    }
}
