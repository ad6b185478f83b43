import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("The allow list")
struct AllowanceTests {
    private typealias World = WriteWorld

    private static let claim = ObjectWrite(deleting: World.object("PersistentVolumeClaim", ["spec": [:]]))
    private static let secret = ObjectWrite(deleting: World.object("Secret", [:]))

    @Test("an entry opens the kinds of its actions, and nothing else passes on them")
    func onlyNamed() throws {
        let world = try World(policies: ["guard": "allow: [{actions: [Restart]}]"])
        #expect(world.decide(World.restart()) == .allow)
        #expect(world.decide(World.scale(from: 3, to: 4)) == .requireApproval)
        #expect(world.decide(ObjectWrite(from: nil, to: World.object("ConfigMap", ["data": ["a": "b"]]))) == .deny)
    }

    @Test("with an empty list, match.kinds and bounds only restrict")
    func empty() throws {
        let limit = "match: {kinds: [Deployment.apps]}, bounds: {maxGPUs: 8}"
        #expect(try World(policies: ["a": "{\(limit)}"]).decide(World.scale(from: 3, to: 4)) == .allow)
        #expect(try World(policies: ["a": "{\(limit), allow: []}"]).decide(World.scale(from: 3, to: 4)) == .deny)
    }

    @Test(
        "a restriction beside an allow list lets nothing more through",
        arguments: [
            "{match: {kinds: [Deployment.apps]}, bounds: {maxGPUs: 8}}",
            "{allow: [], approvals: [{name: a, when: 'false'}]}",
            "{enforcement: Warn, match: {namespaces: [shop], users: [bot], kinds: [PersistentVolumeClaim]}, approvals: [{name: a, when: 'true'}]}",
            "{enforcement: Audit, match: {namespaces: ['*'], users: [bot], kinds: [PersistentVolumeClaim]}}",
        ])
    func restriction(policy: String) throws {
        let world = try World(policies: ["guard": "allow: [{actions: [Restart]}]", "added": policy])
        #expect(world.decide(World.scale(from: 3, to: 4)) == .requireApproval)
        #expect(world.decide(Self.claim) == .deny)
    }

    @Test("a ceiling frees neither a limit above it nor a decrease from the factor")
    func limits() throws {
        let world = try World(policies: ["a": "allow: [{actions: [SetResources], upTo: {memory: 64Gi}}]"])
        func web(limit: JSONValue) -> JSONValue {
            World.web(container: ["resources": ["requests": ["memory": "1Mi"], "limits": ["memory": limit]]])
        }
        let decisions = ["8Gi", "10Ti", "4Mi"].map {
            world.decide(ObjectWrite(from: web(limit: "1Gi"), to: web(limit: .string($0))))
        }
        #expect(decisions == [.allow, .requireApproval, .requireApproval])
    }

    @Test("the line for a new workload admits no larger one")
    func creationAdvice() throws {
        let start = "{kinds: [Deployment.apps]}"
        let write = ObjectWrite(from: nil, to: World.web(replicas: 2))
        let advice = try #require(try World(policies: ["shop": "allow: [\(start)]"]).explain(write).advice)
        let world = try World(policies: ["shop": "allow: [\(try #require(advice.firstMatch(of: /\{.*\}/)?.0))]"])
        #expect(world.decide(write) == .allow)
        #expect(world.decide(ObjectWrite(from: nil, to: World.web(replicas: 3))) == .requireApproval)
    }

    @Test("opening a kind leaves the approval rule on pools, and widens no other entry")
    func opening() throws {
        let rule = "approvals: [{name: all, when: 'true', from: {groups: [on-call]}}]"
        let world = try World(policies: ["prod": "{\(rule), allow: [{kinds: [Deployment.apps]}]}"])
        #expect(Gate.assess(Fixture.request(), in: world.context).requirements.map(\.rule) == ["prod/all"])
        let any = try World(policies: ["dev": "allow: [{actions: [Any]}, {kinds: [PersistentVolumeClaim]}]"])
        #expect(any.decide(ObjectWrite(deleting: World.web())) == .allow)
        #expect(any.decide(Self.claim) == .requireApproval)
    }

    @Test("a rate counts only in the namespaces of its policy, and for its kinds")
    func rateScope() throws {
        var world = try World(policies: [
            "dev": "{match: {namespaces: [dev]}, allow: [{actions: [Restart], maxPerHour: 9}]}",
            "prod": "{match: {namespaces: [prod-1, prod-2]}, allow: [{actions: [Restart], maxPerHour: 2}]}",
        ])
        let decisions = ["dev", "dev", "dev", "prod-1", "prod-2", "prod-1"].map { namespace in
            world.namespace = namespace
            return world.make(World.restart())
        }
        #expect(decisions == [.allow, .allow, .allow, .allow, .allow, .requireApproval])
        #expect(world.explain(World.restart()).cause.contains("spec.allow[0].maxPerHour of policy prod"))
    }

    @Test("a ceiling on money counts recent changes, and replaces the rule against doubling")
    func money() throws {
        var world = try World(policies: ["a": "allow: [{actions: [Scale], upTo: {hourly: '45'}}]"])
        #expect(world.make(World.scale(from: 1, to: 4, gpus: 1)) == .allow)
        #expect(world.make(World.scale(from: 4, to: 5, gpus: 1)) == .allow)
        #expect(world.make(World.scale(from: 5, to: 6, gpus: 1)) == .requireApproval)
        #expect(world.make(World.scale(from: 5, to: 3, gpus: 1)) == .allow)
    }

    @Test(
        "ceilings on size apply to the whole workload, and only when it grows",
        arguments: ["gpus: 8", "cpus: '8'", "memory: 8Gi", "pods: 8"])
    func sizes(ceiling: String) throws {
        let world = try World(policies: ["a": "allow: [{actions: [Scale], upTo: {\(ceiling)}}]"])
        var limits: JSONValue = ["cpu": 1]
        if ceiling.hasPrefix("gpus") { limits["nvidia.com/gpu"] = 1 }
        func scale(_ old: Int, _ new: Int) -> Decision {
            let container: JSONValue = ["resources": ["limits": limits]]
            return world.decide(
                ObjectWrite(
                    from: World.web(replicas: old, container: container),
                    to: World.web(replicas: new, container: container)))
        }
        #expect([scale(6, 8), scale(6, 9), scale(12, 11)] == [.allow, .requireApproval, .allow])
    }

    @Test("one satisfied entry is enough, but the deprecated routine lists all apply")
    func combining() throws {
        func world(_ entry: (Int) -> String) throws -> World {
            try World(
                policies: Dictionary(
                    uniqueKeysWithValues: [4, 8].map { ("p\($0)", "{match: {kinds: [Deployment.apps]}, \(entry($0))}") }
                ))
        }
        let write = World.scale(from: 3, to: 6)
        #expect(try world { "allow: [{actions: [Scale], maxReplicas: \($0)}]" }.decide(write) == .allow)
        #expect(try world { "routine: [{operation: Scale, maxReplicas: \($0)}]" }.decide(write) == .requireApproval)
    }

    @Test("a policy on trial audits only the agent, the namespaces and the kinds that it names")
    func audit() throws {
        func decide(_ match: String, _ write: ObjectWrite, isEnabled: Bool = true) throws -> Decision {
            let world = try World(policies: ["trial": "{enforcement: Audit, match: {\(match)}}"])
            var request = world.request(write)
            request.agent?.isEnabled = isEnabled
            return Gate.assess(request, in: world.context).verdict.decision
        }
        let (place, kind, agent) = ("namespaces: [shop]", "kinds: [PersistentVolumeClaim]", "users: [bot]")
        #expect(try decide("\(place), \(kind), \(agent)", Self.claim) == .allow)
        #expect(try decide("\(place), \(kind), \(agent)", Self.claim, isEnabled: false) == .deny)
        #expect(try decide("\(place), \(kind), \(agent)", Self.secret) == .deny)
        for match in [
            "\(place), \(kind)", "\(kind), \(agent)", "\(place), \(agent)", "\(place), \(kind), users: ['*']",
        ] {
            #expect(try decide(match, Self.claim) == .deny, "\(match)")
        }
    }

    @Test(
        "the line in a refusal lets that change pass, and no other",
        arguments: RoutineTests.examples.keys.sorted { $0.rawValue < $1.rawValue })
    func advice(operation: RoutineOperation) throws {
        let start = "{kinds: [Deployment.apps, Pod, Node]}"
        let write = try #require(RoutineTests.examples[operation])
        let advice = try #require(try World(policies: ["shop": "allow: [\(start)]"]).explain(write).advice)
        let line = try #require(advice.firstMatch(of: /add (\{.*\}) to spec.allow of policy shop$/)?.1)
        let world = try World(policies: ["shop": "allow: [\(start), \(line)]"])
        #expect(RoutineTests.examples.filter { world.decide($0.value) == .allow }.map(\.key) == [operation])
    }

    @Test("the line in a refusal allows no more GPUs than the refused workload has", arguments: [0, 1], [true, false])
    func adviceOnSize(gpus: Int, isNew: Bool) throws {
        func write(gpus: Int) -> ObjectWrite {
            guard isNew else { return World.scale(from: 3, to: 4, gpus: gpus) }
            var container: JSONValue = ["name": "train", "image": "example.com/train:1"]
            if gpus > 0 { container["resources"] = ["limits": ["nvidia.com/gpu": gpus.json]] }
            let spec: JSONValue = ["activeDeadlineSeconds": 600, "template": ["spec": ["containers": [container]]]]
            return ObjectWrite(from: nil, to: World.object("Job", in: "batch/v1", ["spec": spec]))
        }
        let start = "{kinds: [Deployment.apps, Job.batch]}"
        let explanation = try World(policies: ["shop": "allow: [\(start)]"]).explain(write(gpus: gpus))
        let line = try #require(explanation.advice?.firstMatch(of: /add (\{.*\}) to spec.allow of policy shop$/)?.1)
        #expect(
            explanation.cause.contains(isNew ? "action Create," : "action Scale (replicas)"), "\(explanation.cause)")
        let world = try World(policies: ["shop": "allow: [\(start), \(line)]"])
        #expect(world.decide(write(gpus: gpus)) == .allow, "\(line)")
        #expect(world.decide(write(gpus: gpus + 1)) == .requireApproval, "\(line)")
    }

    @Test("a denied kind and a denied service account name the policy and the line")
    func denials() throws {
        let world = try World(policies: ["shop": "allow: [{actions: [Restart]}]"])
        let account = ObjectWrite(from: World.web(), to: World.web(pod: ["serviceAccountName": "web"]))
        for (write, line) in [(Self.claim, "{kinds: [PersistentVolumeClaim]}"), (account, "{serviceAccounts: [web]}")] {
            #expect(
                world.assess(write).verdict.rules.contains {
                    $0.message.hasSuffix("add \(line) to spec.allow of policy shop")
                })
        }
        let opened = try World(policies: ["shop": "allow: [{actions: [Restart]}, {serviceAccounts: [web]}]"])
        #expect(opened.decide(account) == .requireApproval)
    }

    @Test("Argo CD owns the fields of an object with its tracking annotation")
    func tracking() throws {
        let metadata: JSONValue = [
            "metadata": [
                "annotations": ["argocd.argoproj.io/tracking-id": "shop:apps/Deployment:shop/web"],
                "managedFields": [["manager": "kubectl-create", "operation": "Update", "fieldsV1": [:]]],
            ]
        ]
        let write = ObjectWrite(from: World.web(metadata), to: World.web(replicas: 4, metadata))
        #expect(try World().assess(write).plan.changes[0].owners.map(\.tool) == ["Argo CD"])
    }
}
