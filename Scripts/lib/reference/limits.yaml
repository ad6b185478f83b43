# The rows of docs/reference/limits.md, by section.
#   source: a file of Sources by its name, or any file by its path; then the texts that lead to the number in it
#   unit:   bytes or any other word; none for a count

Files:
- what: manifest, policy test or price list
  source: [InputFiles.swift, 'maximumBytes = ']
  unit: bytes
  past: error
- what: files in the directories of one option
  source: [InputFiles.swift, 'maximumFiles = ']
  past: error
- what: directory nesting depth
  source: [InputFiles.swift, 'maximumDepth = ']
  past: error
- what: nesting depth of YAML or JSON
  source: [YAMLParser.swift, 'maximumDepth: Int = ']
  past: error
- what: data that YAML aliases and merges add to a file
  source: [YAMLParser.swift, 'maximumExpansion: Int = ']
  unit: bytes
  past: error
- what: rows of a price list
  source: [CSVDocument.swift, 'maximumRows = ']
  past: error
- what: cells in a row of a price list
  source: [CSVDocument.swift, 'maximumCells = ']
  past: error
- what: row or item of a cloud's own price list, whose size has no limit
  source: [ListInput.swift, 'maximumPiece = ']
  unit: bytes
  past: error
- what: prices of accelerators in a cloud's own price list
  source: [CloudListFormat.swift, 'maximumCount = ']
  past: error
- what: kubeconfig
  source: [Configuration/Kubeconfig.swift, 'maximumBytes = ']
  unit: bytes
  past: error
- what: certificate or key of a kubeconfig
  source: [TLSFiles.swift, 'limit: ']
  unit: bytes
  past: error
- what: token file of a kubeconfig
  source: [Credentials.swift, 'read(path, limit: ']
  unit: bytes
  past: error
- what: output of a login plugin
  source: [ExecPlugin+Run.swift, 'outputLimit = ']
  unit: bytes
  past: error
- what: file with a key or token of the journal
  source: [UserFile.swift, 'limit: ']
  unit: bytes
  past: error
- what: line of the journal
  source: [JournalReader.swift, 'maximumLine = ']
  unit: bytes
  past: the line is skipped and reported
- what: list of allowed signers
  source: [AllowedSigners.swift, 'maximumText = ']
  unit: bytes
  past: the whole list is ignored

Terraform:
- what: plan
  source: [TerraformPlan.swift, 'maximumBytes: Int = ']
  unit: bytes
  past: error
- what: JSON values in a plan
  source: [TerraformPlan.swift, 'maximumValues: Int = ']
  past: error
- what: nesting depth of a plan
  source: [PlanText.swift, 'maximumDepth = ']
  past: error
- what: resources in a plan
  source: [PlanReader.swift, 'maximumResources = ']
  past: error
- what: resource changes
  source: [TerraformPlan.swift, 'maximumChanges: Int = ']
  past: error
- what: GPU instances and instance groups, changed or not; a group counts once for each type
  source: [TerraformPlan.swift, 'maximumChanges: Int = ']
  past: error
- what: file in `--source`
  source: [TerraformSource.swift, 'maximumBytes = ']
  unit: bytes
  past: error
- what: files in `--source`
  source: [TerraformSource.swift, 'maximumFiles = ']
  past: error

Objects:
- what: changes in a task
  source: [AgentTaskSpec.swift, '"changes"', '.maximumItems(']
  past: refused
- what: checks of a task
  source: [AgentTaskSpec.swift, '"verify"', '.maximumItems(']
  past: refused
- what: task's objective
  source: [AgentTaskSpec.swift, '"objective"', '.maximumLength(']
  unit: characters
  past: refused
- what: task's justification
  source: [AgentTaskSpec.swift, '"justification"', '.maximumLength(']
  unit: characters
  past: refused
- what: check's query
  source: [Verification.swift, '"query"', '.maximumLength(']
  unit: characters
  past: refused
- what: lookback of a check's query, and its `for`
  source: [CheckRules.swift, 'longestPeriod = DurationString.hours(']
  unit: hours
  past: the task is denied
- what: check's `timeout`
  source: [CheckRules.swift, 'longestTimeout = DurationString.hours(']
  unit: hours
  past: the task is denied
- what: agent's prompt
  source: [AgentConfigSpec.swift, '"text"', '.maximumLength(']
  unit: characters
  past: refused
- what: prices in a PriceBook
  source: [PriceBook.swift, '"prices"', '.maximumItems(']
  past: refused
- what: instance types in a PriceBook
  source: [PriceBook.swift, '"instanceTypes"', '.maximumItems(']
  past: refused
- what: devices in a PriceBook
  source: [PriceBook.swift, '"devices"', '.maximumItems(']
  past: refused
- what: GPU workloads that agents and tasks have scaled up, at any one time
  source: [CountedWorkload.swift, 'maximumKept = ']
  past: a task that adds one is denied
- what: annotations of an object
  source: [Stamps.swift, 'maximumAnnotations = ']
  past: refused
- what: approval
  source: [manifests/admission/validating/approvals.yaml, 'size(variables.after[k]) <= ']
  unit: characters
  past: refused
- what: signed approval
  source: [manifests/admission/validating/approvals.yaml, "orValue('').size() <= "]
  unit: characters
  past: refused
- what: fields in the status of a plan
  source: [FieldSummary.swift, 'maximumFields = ']
  past: "readers take the rest [from the task](plans.md#how-the-diff-is-verified)"
- what: value in the status of a plan
  source: [FieldSummary.swift, 'maximumBytes = ']
  unit: bytes
  past: readers take the value from the task
- what: data that a plan writes and that is neither in its status nor in the task
  source: [ChangeRemainder+Making.swift, 'maximumBytes = ']
  unit: bytes
  past: the change is shown as not verified
- what: earlier values of the fields that a change sets
  source: [EarlierValues+Fields.swift, 'maximumBytes = ']
  unit: bytes
  past: the change cannot be rolled back
- what: leases of a pool
  source: [LeaseAdoption.swift, 'maximumLeases = ']
  past: the next lease does not start
- what: policy's expression
  source: [GuardPolicy/PolicyRules.swift, '"expression"', '.maximumLength(']
  unit: characters
  past: refused
- what: nesting depth of an expression
  source: [Environment.swift, 'maximumDepth = ']
  past: the policy blocks what it matches
- what: cost of an expression
  source: [RuleLimits.swift, 'perExpression: UInt64 = ']
  past: the expression fails
- what: cost of a policy's expressions for one task, edit or plan
  source: [RuleLimits.swift, 'perPolicy: UInt64 = ']
  past: the remaining ones fail

Direct writes:
- what: open requests of one agent
  source: [WriteJudge+Requests.swift, 'maximumOpenRequests: Int = ']
  past: further writes that need approval are denied
- what: changed objects in one `interlock submit`
  source: [RequestedWrite.swift, 'maximumInTask: Int = ']
  past: error
- what: changed objects and hooks in a Helm command
  source: [HelmStep.swift, 'maximumChanged: Int = ']
  past: its objects are judged one at a time
- what: size of a Helm release record, uncompressed
  source: [Helm/HelmRelease.swift, 'maximumBytes: Int = ']
  unit: bytes
  past: its objects are judged one at a time
- what: objects in a Helm release
  source: [HelmDocument.swift, 'maximumInManifest: Int = ']
  past: its objects are judged one at a time
- what: size of one changed object of a Helm release
  source: [HelmDocument.swift, 'bytes.count <= ']
  unit: bytes
  past: its objects are judged one at a time
- what: values in a Helm record, or in the objects that differ between two revisions
  source: [HelmDocument.swift, 'maximumValues: Int = ']
  past: its objects are judged one at a time
- what: time to plan a Helm command
  source: [WriteJudge+HelmPlanning.swift, 'planningTime: Duration = .seconds(']
  unit: seconds
  past: its objects are judged one at a time
- what: Helm commands that are planned at a time, each in another namespace
  source: [HelmCommands.swift, 'concurrentPlans: Int = ']
  past: others wait, within their time to plan
- what: characters in the name of a role that needs approval
  source: [ChangeTarget.swift, 'Name of the target', '.maximumLength(']
  past: the write is denied
- what: time for which an approver's denial also applies to the same write
  source: [WriteJudge+Requests.swift, 'denialTime: Duration = .seconds(']
  unit: seconds
  past: the write creates a new request
- what: reservation for a write that the API server has not stored
  source: [WorkloadList.swift, 'writeTime: Duration = .seconds(']
  unit: seconds
  past: it is released
- what: history in a VerdictRecord, and in a policy's `status.writes`
  source: [WriteStatistics+Counting.swift, 'daysKept: Int = ']
  unit: days
  past: older verdicts are dropped
- what: groups in a VerdictRecord
  source: [VerdictRecord/VerdictRecord.swift, 'maximumGroups: Int = ']
  past: the oldest of the most frequent type are dropped
- what: size of the groups in a VerdictRecord
  source: [VerdictRecord/VerdictRecord.swift, 'maximumBytes: Int = ']
  unit: bytes
  past: the oldest of the largest type are dropped
- what: repeats of a group that keep their time and name
  source: [VerdictRecord/VerdictGroup.swift, 'maximumOccurrences: Int = ']
  past: the oldest are counted by day
- what: size of one recorded change
  source: [VerdictGroup+Making.swift, 'maximumSampleBytes: Int = ']
  unit: bytes
  past: previews list it as not evaluated
- what: writes that passed, in a VerdictRecord
  source: [VerdictRecord/VerdictRecord.swift, 'maximumWrites: Int = ']
  past: the oldest of the most frequent type are dropped, and `history` says so
- what: size of these writes
  source: [VerdictRecord/VerdictRecord.swift, 'maximumWriteBytes: Int = ']
  unit: bytes
  past: the oldest of the largest type are dropped, and `history` says so
- what: size of the previous values of one write
  source: [RecordedWrite+Making.swift, 'maximumFieldBytes: Int = ']
  unit: bytes
  past: it cannot be rolled back
- what: workloads that are observed after a write to a ConfigMap or a Service
  source: [VerdictRecord/WriteObservation.swift, 'maximumWorkloads: Int = ']
  past: the others are not observed
- what: daily counts of writes in a VerdictRecord or in `status.writes`
  source: [GuardPolicy/WriteStatistics.swift, 'maximumCounts: Int = ']
  past: the oldest days keep only their totals
- what: writes that were not allowed, in `status.writes`
  source: [GuardPolicy/WriteStatistics.swift, 'maximumRecent: Int = ']
  past: the oldest are dropped
- what: recent actions that count toward rates and scale factors, or that `Revert` can undo
  source: [SpendLedger/RecentOperation.swift, 'maximumKept: Int = ']
  past: the oldest are dropped, beginning with those for `Revert` and `Scale`

Commands and the controller:
- what: namespaces that `-A` and the console try, for a user who may not list the whole cluster
  source: [ClusterSession+Namespaces.swift, 'maximumAsked = ']
  past: specify the namespace with `-n`
- what: label sets of one metric
  source: [PrometheusRegistry.swift, 'maximumSeries: Int = ']
  past: further ones share the label value `overflow`

Requests to Interlock:
- what: MCP message, over HTTP or standard input
  source: [MCPServer.swift, 'maximumMessageBytes = ']
  unit: bytes
  past: 413, or a JSON-RPC error; the server keeps running
- what: console form submission
  source: [RunningConsole.swift, 'maximumBodyBytes: ']
  unit: bytes
  past: 413
- what: request to the webhook
  source: [StampWebhook.swift, 'maximumBodyBytes: ']
  unit: bytes
  past: 413
- what: HTTP headers
  source: [HTTPServer+Configuration.swift, 'maximumHeaderBytes: Int = ']
  unit: bytes
  past: 431
- what: OTLP request, compressed and uncompressed
  source: [SpanAnswer.swift, 'maximumBodyBytes = ']
  unit: bytes
  past: 413
- what: values in an OTLP request
  source: [SpanAllowance.swift, 'maximumValues = ']
  past: 413
- what: spans in an OTLP request
  source: [SpanAllowance.swift, 'maximumSpans = ']
  past: 413
- what: total size of concurrent OTLP requests
  source: [SpanAnswer.swift, 'maximumTotalBodyBytes = ']
  unit: bytes
  past: 503 with `Retry-After`
- what: reported calls waiting for their task
  source: [AgentCallMatcher.swift, 'maximumWaiting = ']
  past: the oldest are dropped
- what: size of the waiting reported calls
  source: [AgentCallMatcher.swift, 'maximumWaitingBytes = ']
  unit: bytes
  past: the oldest are dropped
- what: calls of one task in the journal
  source: [AgentCallReceiver.swift, 'maximumRecorded = ']
  past: later ones are only counted
- what: audit events waiting to be written to the journal
  source: [JournalQueue.swift, 'let maximum = ']
  past: later ones are dropped, and recovered from the objects
- what: prompt or response from a call in the journal
  source: [AgentCall.swift, 'maximumBytes = ']
  unit: bytes
  past: the rest is truncated

Pools:
- what: surplus nodes that are selected for removal at a time
  source: [Departures.swift, 'maximumChosen: Int = ']
  past: the next ones follow when these drain
- what: other nodes pending removal whose pods are read at a time
  source: [Departures.swift, 'maximumWatched: Int = ']
  past: the next ones follow when these are removed

Responses to Interlock:
- what: response from the API server
  source: [HTTPClient+Configuration.swift, 'maximumBodyBytes: Int = ']
  unit: bytes
  past: the request fails
- what: watch event
  source: [APIClient+Configuration.swift, 'maximumEventBytes: Int = ']
  unit: bytes
  past: the watch fails
- what: response from Prometheus
  source: [PrometheusClient.swift, 'maximumAnswerBytes: Int = ']
  unit: bytes
  past: the query has no result
- what: response from a model
  source: [ModelClient.swift, 'maximumAnswerBytes = ']
  unit: bytes
  past: error
- what: response from OpenCost
  source: [OpenCostClient.swift, 'maximumBytes = ']
  unit: bytes
  past: error
- what: response from a bucket
  source: [Bucket.swift, 'maximumBodyBytes: ']
  unit: bytes
  past: the request fails
- what: response from an OIDC provider
  source: [OIDCRefresh.swift, 'maximumBodyBytes: ']
  unit: bytes
  past: the login fails
