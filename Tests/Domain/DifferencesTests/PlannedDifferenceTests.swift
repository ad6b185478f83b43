import Gate
import InterlockAPI
import JSON
import KubeCore
import Seeds
import Testing

@testable import Differences

/// The plans come from the gate, so that what it writes and what readers expect cannot drift apart.
@Suite("The difference of a change in a status")
struct PlannedDifferenceTests {
    private static let deployment = TargetKind(group: "apps", name: "Deployment")
    private static let long = String(repeating: "Be brief and polite.\n", count: 20)

    private static func task(_ content: JSONValue) -> JSONValue { ["changes": [["name": "c", "spec": content]]] }

    private static func plan(
        _ kind: TargetKind, _ before: JSONValue?, _ after: JSONValue?, asking content: JSONValue?
    ) throws -> PlannedChange {
        let change = TargetChange(
            name: "c", kind: kind, target: "t", targetUID: before.map { _ in "u" },
            operation: after == nil ? .delete : kind == .job ? .run : .apply, before: before, after: after)
        let request = ChangeRequest(
            uid: "task", namespace: "shop", namespaceLabels: [:], requester: "bot", changes: [change],
            task: content.map { ["spec": task($0)] })
        let now = Timestamp(seconds: 0)
        let context = GateContext(
            policies: PolicySet([]), prices: PriceTable(books: [], at: now), commitments: Commitments(pools: []),
            now: now)
        let planned = try #require(Gate.assess(request, in: context).plan.changes.first)
        return try PlannedChange(json: planned.json)
    }

    /// Without `before`, as an approver who may not read the target.
    private static func read(
        _ planned: PlannedChange, task content: JSONValue?, before: JSONValue? = nil, isCurrent: Bool = true
    ) -> ChangeDifference {
        var sources = PlanSources()
        sources.task = content.map(task)
        sources.before = before.map { [$0] } ?? []
        sources.absence = before == nil ? .forbidden(resource: "configmaps") : .changed
        sources.isCurrent = isCurrent
        return ChangeDifference(planned, sources: sources)
    }

    private static func ofEarlierRelease(_ planned: PlannedChange) -> PlannedChange {
        var old = planned
        (old.digest, old.requestDigest, old.remainder, old.omitted) = (nil, nil, nil, nil)
        old.differences = planned.differences.map { FieldDifference(path: $0.path, from: $0.from, to: $0.to) }
        return old
    }

    @Test("a pool without replicas shows the floor that it had")
    func floor() throws {
        var pool = GPUNodePoolSpec()
        (pool.gpuClass, pool.floor, pool.region) = ("h100", 2, "eu")
        let before = pool.json
        pool.replicas = 6
        let planned = try Self.plan(.gpuNodePool, before, pool.json, asking: ["replicas": 6])
        #expect(ChangeDifference(planned).shown == "  spec:\n~   replicas: 2 (floor) → 6")
    }

    @Test("a long value comes from the task, and the value before from the target", arguments: [false, true])
    func longValue(isOld: Bool) throws {
        let before: JSONValue = ["p": .string(Self.long + "Refund 50 EUR."), "other": "x"]
        let content: JSONValue = ["p": .string(Self.long + "Refund 5000 EUR.")]
        let new = try Self.plan(.configMap, before, before.merging(patch: content), asking: content)
        let planned = isOld ? Self.ofEarlierRelease(new) : new

        let whole = Self.read(planned, task: content, before: before)
        #expect(whole.changedWords == ["50", "5000"] && whole.gap == nil)

        let approver = Self.read(planned, task: content)
        #expect(approver.isVerified && approver.shown.contains("+     │ Refund 5000 EUR."))
        #expect(approver.gap?.contains("allows get on configmaps") == true)

        let alone = ChangeDifference(planned)
        #expect(!alone.isVerified && alone.lines.map(\.mark) == [.same, .removed, .added])
    }

    @Test("a task that was edited after its plan is not shown as that plan", arguments: [false, true])
    func edited(isOld: Bool) throws {
        let content: JSONValue = ["p": .string(Self.long + "rm -r /")]
        let planned = try Self.plan(.configMap, [:], content, asking: content)
        let difference = Self.read(
            isOld ? Self.ofEarlierRelease(planned) : planned, task: ["p": .string(Self.long + "ls")], before: [:],
            isCurrent: !isOld)
        #expect(!difference.isVerified && !difference.shown.contains("│ ls"))
    }

    @Test("a value that imitates a shortened one is never taken for one", arguments: [false, true])
    func imitation(isOld: Bool) throws {
        let harmless = JSONValue.string("rm -r " + String(repeating: "/tmp", count: 100))
        let imitation = try #require(FieldSummary.shortened(harmless)?.value)
        let content: JSONValue = ["run": imitation, "unchanged": harmless]
        let new = try Self.plan(.configMap, ["unchanged": harmless], content, asking: content)
        let planned = isOld ? Self.ofEarlierRelease(new) : new
        let honest = Self.read(planned, task: content)
        #expect(honest.isVerified == !isOld)
        if !isOld { #expect(try honest.document(without: .removed) == ["data": ["run": imitation]]) }

        let swapped = Self.read(planned, task: ["run": harmless], isCurrent: false)
        #expect(swapped.isVerified == !isOld && !swapped.shown.contains(String(repeating: "/tmp", count: 100)))
    }

    @Test("a target that has changed since the plan is not shown as the value before, and the plan is not verified")
    func changedTarget() throws {
        let content: JSONValue = ["p": "new"]
        let planned = try Self.plan(.configMap, ["p": .string(Self.long)], content, asking: content)
        let difference = Self.read(planned, task: content, before: ["p": .string(Self.long + "later")])
        #expect(!difference.isVerified && !difference.shown.contains("later"))
        #expect(difference.gap?.contains("has changed since this plan") == true)
    }

    @Test("fields beyond the limit come from the task, and what the server adds from the status")
    func manyFields() throws {
        let content = JSONValue.object(JSONObject((0..<600).map { ("k\($0)", .string("v\($0)")) }))
        let after = content.merging(patch: ["kept": 1, "zz": .string(Self.long)])
        let planned = try Self.plan(Self.deployment, ["kept": 1, "zgone": 1], after, asking: content)
        let difference = Self.read(planned, task: content)
        let added = Set(difference.lines.filter { $0.mark == .added }.map(\.text))
        #expect(added.isSuperset(of: (0..<600).map { "k\($0): v\($0)" } + ["Be brief and polite."]))
        #expect(difference.isVerified && difference.shown.contains("-   zgone:"))
        #expect(Self.read(planned, task: content, before: ["kept": 1, "zgone": 1]).gap == nil)

        #expect(!Self.read(planned, task: content.merging(patch: ["k99": "other"])).isVerified)
        #expect(!Self.read(Self.ofEarlierRelease(planned), task: content).isVerified)
    }

    @Test("what a webhook writes into a ConfigMap stays out of the status, and the change counts as not verified")
    func webhook() throws {
        let content: JSONValue = ["key": "vault:key"]
        let planned = try Self.plan(.configMap, [:], ["key": .string(Self.long + "secret")], asking: content)
        #expect(!planned.json.text().contains("secret") && !Self.read(planned, task: content).isVerified)
    }

    @Test("a deletion needs nothing from the target")
    func deletion() throws {
        let planned = try Self.plan(.configMap, ["p": .string(Self.long)], nil, asking: nil)
        let difference = Self.read(planned, task: [:])
        #expect(difference.isVerified && difference.gap != nil && difference.lines.allSatisfy { $0.mark == .removed })
    }

    @Test("an approver who cannot read a Deployment sees its whole command, and where a new container goes")
    func command() throws {
        func spec(_ containers: JSONValue...) -> JSONValue { ["containers": .array(containers)] }
        let web: JSONValue = ["name": "web", "args": ["serve", "--unsafe", "--port", "80"]]
        let content = spec(["name": "x", "image": "x"], web)
        let planned = try Self.plan(
            Self.deployment, spec(["name": "web", "args": ["serve", "--port", "80"]]), content, asking: content)
        #expect(
            Self.read(planned, task: content).shown == """
                  spec:
                    containers:
                +     - name: x
                +       image: x
                      - name: web
                        args:
                          - serve
                +         - --unsafe
                          - --port
                          - '80'
                """)
    }

    @Test("a Job's defaults fold only if they have their harmless values")
    func job() throws {
        let pod: JSONValue = [
            "dnsPolicy": "ClusterFirst", "schedulerName": "mine", "securityContext": [:], "restartPolicy": "Never",
            "containers": [["name": "main", "command": ["sh", "-c", .string(Self.long + "&& rm -r /data")]]],
        ]
        let spec: JSONValue = ["completions": 1, "parallelism": 500, "template": ["spec": pod]]
        let difference = Self.read(try Self.plan(.job, nil, spec, asking: spec), task: spec)
        #expect(
            difference.lines.filter { $0.fold != nil }.map(\.text) == [
                "dnsPolicy: ClusterFirst", "restartPolicy: Never", "securityContext: {}", "completions: 1",
            ])
        #expect(try difference.gap == nil && difference.document(without: .removed) == ["spec": spec])
    }

    @Test("the defaults of an object that a task creates fold")
    func createdDefaults() throws {
        let spec: JSONValue = ["progressDeadlineSeconds": 600, "replicas": 2, "revisionHistoryLimit": 10]
        let difference = Self.read(try Self.plan(Self.deployment, nil, spec, asking: spec), task: spec)
        #expect(
            difference.lines.filter { $0.fold != nil }.map(\.text) == [
                "progressDeadlineSeconds: 600", "revisionHistoryLimit: 10",
            ])
        #expect(difference.unifiedLines == ["+ spec:", "+   replicas: 2", "    … 2 fields with harmless defaults"])
    }

    @Test("a written object is shown without the API server's defaults, and with any other value")
    func writtenDefaults() {
        func shown(_ kind: TargetKind, _ spec: JSONValue) -> String {
            let content = Comparison.of(nil, ["spec": spec]).map(ServerDefaults(for: kind).removed)
            return LineWriter.lines(of: content).map(\.text).joined()
        }
        let service = TargetKind(group: "", name: "Service")
        #expect(!shown(service, ["type": "NodePort", "ipFamilies": ["IPv4"]]).contains("IPv4"))
        #expect(shown(service, ["ipFamilies": ["IPv4", "IPv6"]]).contains("IPv4"))
        let ports: JSONValue = [["port": 80, "protocol": "TCP"], ["port": 53, "protocol": "UDP"]]
        let policy = shown(
            TargetKind(group: "networking.k8s.io", name: "NetworkPolicy"), ["ingress": [["ports": ports]]])
        #expect(!policy.contains("TCP") && policy.contains("UDP"))
        let targets = shown(service, ["ports": [["port": 80, "targetPort": 80], ["port": 443, "targetPort": 8_443]]])
        #expect(!targets.contains("targetPort: 80") && targets.contains("targetPort: 8443"))
        for (image, policy, isShown) in [
            ("localhost:5000/a", "Always", false), ("a:latest", "Always", false), ("a:1", "Always", true),
            ("a:latest", "IfNotPresent", true), ("a@sha256:1", "IfNotPresent", false),
        ] {
            let container: JSONValue = ["name": "a", "image": .string(image), "imagePullPolicy": .string(policy)]
            #expect(shown(.pod, ["containers": [container]]).contains(policy) == isShown, "\(image)")
        }
        #expect(shown(.pod, ["serviceAccount": "db", "serviceAccountName": "db"]) == "spec:serviceAccountName: db")
        let template: JSONValue = ["apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": ["name": "data"]]
        let set = shown(
            TargetKind(group: "apps", name: "StatefulSet"), ["serviceName": "", "volumeClaimTemplates": [template]])
        #expect(set.contains("data") && !["serviceName", "apiVersion", "kind"].contains { set.contains($0) })
        let network = TargetKind(group: "networking.k8s.io", name: "NetworkPolicy")
        #expect(!shown(network, ["ingress": [["ports": ports]], "policyTypes": ["Ingress"]]).contains("Ingress"))
        #expect(
            shown(network, ["ingress": [["ports": ports]], "policyTypes": ["Ingress", "Egress"]]).contains("Egress"))
        #expect(shown(network, ["podSelector": [:], "policyTypes": ["Ingress"]]).contains("Ingress"))
        let down: JSONValue = [
            "stabilizationWindowSeconds": 60, "selectPolicy": "Max",
            "policies": [["type": "Percent", "value": 100, "periodSeconds": 15]],
        ]
        #expect(
            shown(TargetKind(group: "autoscaling", name: "HorizontalPodAutoscaler"), ["behavior": ["scaleDown": down]])
                == "spec:behavior:scaleDown:stabilizationWindowSeconds: 60")
        let claim: JSONValue = ["spec": ["volumeMode": "Filesystem", "volumeName": "data"]]
        let defaults = ServerDefaults(for: TargetKind(group: "", name: "PersistentVolumeClaim"))
        let deleted = LineWriter.lines(of: Comparison.of(claim, nil).map(defaults.removed)).map(\.text)
        #expect(deleted == ["spec:", "volumeName: data"])
    }

    @Test("an update shows an added probe without its defaults, but a default that replaces another value")
    func addedDefaults() {
        func pod(_ fields: JSONValue) -> JSONValue {
            ["spec": ["containers": [fields.merging(patch: ["name": "main"])]]]
        }
        let probe: JSONValue = ["httpGet": ["path": "/", "port": 80], "periodSeconds": 10, "timeoutSeconds": 5]
        let content = Comparison.of(
            pod(["livenessProbe": ["failureThreshold": 9]]),
            pod(["livenessProbe": ["failureThreshold": 3, "successThreshold": 1], "readinessProbe": probe]))
        let defaults = ServerDefaults(for: .pod)
        let text = LineWriter.lines(of: content.map { defaults.removed(fromPartsOf: $0) }).map(\.text).joined()
        #expect(["port", "timeoutSeconds", "failureThreshold", "successThreshold"].allSatisfy(text.contains))
        #expect(!text.contains("periodSeconds") && !text.contains("path"))
    }

    @Test("a new object is shown exactly, in its order, from its task and its status")
    func randomNewObjects() throws {
        var random = SeededGenerator()
        for _ in 0..<150 {
            let spec: JSONValue = [
                "v": .random(using: &random), "list": .namedLists(using: &random), "p": .string(Self.long),
            ]
            let difference = Self.read(try Self.plan(Self.deployment, nil, spec, asking: spec), task: spec)
            #expect(difference.gap == nil, "seed \(random.seed): \(spec)")
            #expect(try difference.document(without: .removed) == ["spec": spec], "seed \(random.seed): \(spec)")
        }
    }

    @Test("every change can be verified by a reader who has only the task, and is exact with the target")
    func randomChanges() throws {
        var random = SeededGenerator()
        for _ in 0..<150 {
            let value = JSONValue.random(using: &random)
            let before: JSONValue = ["v": value, "list": .namedLists(using: &random)]
            let after: JSONValue = ["v": value.mutated(using: &random), "list": .namedLists(using: &random)]
            let planned = try Self.plan(Self.deployment, before, after, asking: after)
            let comment: Comment = "seed \(random.seed): \(before) to \(after)"
            let approver = Self.read(planned, task: after)
            #expect(approver.isVerified && approver.hasChanges == (before != after), comment)
            let whole = Self.read(planned, task: after, before: before)
            #expect(try whole.document(without: .added) == ["spec": before], comment)
            #expect(try whole.document(without: .removed) == ["spec": after], comment)
        }
    }
}
