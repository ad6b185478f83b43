import Foundation
import InterlockAPI
import JSON
import KubeCore
import RepositoryRoot
import Testing
import YAML

@testable import Gate

@Suite("Definitions of workload kinds")
struct WorkloadKindTests {
    private static let names = [
        "raycluster", "rayjob", "rayservice", "inferenceservice", "llminferenceservice", "leaderworkerset", "jobset",
        "trainjob", "pytorchjob", "notebook", "nimservice", "workflow", "volcano-job", "mpijob", "knative-service",
        "sparkapplication",
    ]

    /// A manifest of one kind, with its sizes as calculated by hand.
    private struct Sample {
        let file: JSONValue
        let kind: TargetKind
        let world: WorkloadWorld

        init(_ name: String) throws {
            let url = repositoryRoot.appending(path: "Tests/Domain/GateTests/Workloads/Kinds/\(name).yaml")
            file = try #require(try YAMLParser.documents(in: Array(try Data(contentsOf: url)), source: name).first)
                .value
            let object = try #require(file["object"])
            let kind = ChangeTarget(
                apiVersion: object["apiVersion"]?.stringValue, kind: object["kind"]?.stringValue ?? "", name: "x"
            ).kind
            var world = WorkloadWorld { spec in
                spec.match.kinds = [kind]
                spec.bounds = PolicyBounds()
                spec.bounds?.maxGPUs = 1
            }
            var facts = InstanceTypeFacts()
            (facts.name, facts.gpuClass, facts.gpus) = ("p5.48xlarge", "nvidia-h100-80gb", 8)
            var price = Fixture.price(instanceType: facts.name, 0)
            price.hourly = try Money(json: "55.04")
            world.books = [Fixture.book("prices", [price])]
            world.books[0].spec.instanceTypes = [facts]
            (self.kind, self.world) = (kind, world)
        }

        var spec: JSONValue? { file[path: "object", "spec"] }

        func change(from before: JSONValue?, to after: JSONValue?, with extra: JSONValue? = nil) -> TargetChange {
            var change = TargetChange(
                name: "c", kind: kind, target: "x", operation: after == nil ? .delete : .apply, before: before,
                after: after)
            let metadata = (extra?["metadata"] ?? file[path: "object", "metadata"]) ?? [:]
            change.state = WorkloadState(of: ["metadata": metadata, "status": extra?["status"] ?? [:]])
            change.labels = Dictionary(
                uniqueKeysWithValues: (metadata["labels"]?.objectValue ?? [:]).map {
                    ($0.key, $0.value.stringValue ?? "")
                })
            for object in (extra?["references"] ?? file["references"])?.arrayValue ?? [] {
                let name = object[path: "metadata", "name"]?.stringValue ?? ""
                change.state.references["\(object["kind"]?.stringValue ?? "")/\(name)"] = object
            }
            return change
        }
    }

    @Test("every built-in definition compiles")
    func builtIn() {
        #expect(WorkloadKinds.definitions.keys.compactMap(WorkloadKinds.builtIn.problem) == [])
    }

    @Test(
        "a workload is created, scaled, suspended and deleted with the GPUs and cost calculated by hand",
        arguments: names)
    func life(name: String) throws {
        let sample = try Sample(name)
        let (file, hourly) = (sample.file, try Money(json: sample.file["hourly"] ?? .null))
        let created = sample.world.assess(sample.change(from: nil, to: sample.spec))
        #expect(created.plan.changes.first?.gpusAfter?.json == file["gpus"], "\(created.plan.unknownCost ?? "")")
        #expect(created.plan.cost?.hourlyDelta == hourly)
        #expect(created.ruleNames.contains("guard/maxGPUs"))
        let scaled = sample.world.assess(sample.change(from: sample.spec, to: file[path: "scale", "spec"])).plan
        #expect(scaled.changes.first?.gpusAfter?.json == file[path: "scale", "gpus"])
        #expect(scaled.cost?.hourlyDelta == (try Money(json: file[path: "scale", "hourly"] ?? .null)) - hourly)
        let suspended = file[path: "suspend", "spec"].map { sample.spec?.merging(patch: $0) }
        for after in [nil] + [suspended].compactMap(\.self) {
            let stopped = sample.world.assess(sample.change(from: sample.spec, to: after))
            #expect(stopped.plan.changes.first?.gpusAfter == 0)
            #expect(stopped.plan.cost?.hourlyDelta == .zero - hourly)
            #expect(stopped.verdict.decision != .deny)
        }
    }

    @Test("other ways to write a workload are counted, or are unknown", arguments: names)
    func variants(name: String) throws {
        let sample = try Sample(name)
        for variant in try #require(sample.file["variants"]?.arrayValue) {
            let change = sample.change(from: nil, to: variant["spec"], with: variant)
            let shape = WorkloadKinds.builtIn.shapes(of: change).after
            func size(_ bound: WorkloadShape.Bound) -> WorkloadSize {
                WorkloadSize(of: shape, bound, in: "shop", PoolRoom(Commitments()), prices: sample.world.context.prices)
            }
            let (most, comment) = (size(.most), Comment(rawValue: variant["name"]?.stringValue ?? ""))
            #expect(
                (most.unknownGPUs == nil ? most.gpus.json : nil) == variant["gpus"],
                "\(comment): \(most.unknownGPUs ?? "")")
            if let least = variant["leastGPUs"] { #expect(size(.least).gpus.json == least, comment) }
        }
    }

    @Test("the status tells whether a workload is ready, and whether it has finished", arguments: names)
    func statuses(name: String) throws {
        let sample = try Sample(name)
        var object = try #require(sample.file["object"])
        #expect(WorkloadKinds.builtIn.readiness(of: object, sample.kind) != .ready)
        object["status"] = sample.file["readyStatus"]
        #expect(WorkloadKinds.builtIn.readiness(of: object, sample.kind) == .ready)
        func mayCost(_ extra: JSONValue) -> Bool? {
            WorkloadKinds.builtIn.shapes(of: sample.change(from: sample.spec, to: nil, with: extra)).before?.mayCost
        }
        #expect(mayCost(object) == true)
        if let status = sample.file["finishedStatus"] { #expect(mayCost(["status": status]) == false) }
        if let marks = sample.file["suspendAnnotations"] {
            #expect(mayCost(["metadata": ["annotations": marks]]) == false)
        }
    }

    private static func policy(_ name: String, _ definition: JSONValue) throws -> CompiledPolicy {
        var spec = GuardPolicySpec()
        spec.workloadKinds = [try WorkloadKind(json: definition.merging(patch: ["kind": "Trainer.example.com"]))]
        return PolicySet.compile(GuardPolicy(metadata: ObjectMeta(name: name), spec: spec))
    }

    @Test("a policy defines a kind; an error names its field, and two different definitions leave the kind unknown")
    func declared() throws {
        let kind = TargetKind(group: "example.com", name: "Trainer")
        func sets(_ count: String) -> JSONValue {
            [
                "version": "v1",
                "podSets": [["name": "main", "pod": "object.spec.template.spec", "maxCount": .string(count)]],
            ]
        }
        func gpus(_ policies: CompiledPolicy...) -> Int? {
            let change = TargetChange(name: "c", kind: kind, target: "x", before: nil, after: WorkloadWorld.spec(3))
            return Gate.assess(WorkloadWorld.request([change]), in: WorkloadWorld().context.with(PolicySet(policies)))
                .plan.changes.first?.gpusAfter
        }
        let good = try Self.policy("good", sets("object.spec.replicas"))
        #expect(gpus(good) == 6)
        #expect(gpus(good, try Self.policy("same", sets("object.spec.replicas"))) == 6)
        #expect(gpus(good, try Self.policy("other", sets("1"))) == nil)
        for failing in ["object.spec.missing", "object.spec.template", "-1", "'three'"] {
            #expect(gpus(try Self.policy("bad", sets(failing))) == nil)
        }
        #expect(
            try Self.policy("bad", sets("objct.size")).problems.map(\.field) == [
                "spec.workloadKinds[0].podSets[0].maxCount"
            ])
        #expect(
            try Self.policy("bad", sets("1").merging(patch: ["version": .null])).problems.map(\.field) == [
                "spec.workloadKinds[0].version"
            ])
    }
}
