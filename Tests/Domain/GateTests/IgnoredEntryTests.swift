import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite("Entries that can match nothing")
struct IgnoredEntryTests {
    struct Case: Sendable, CustomTestStringConvertible {
        /// The entry's field; nothing where it is right.
        var field: String?
        var testDescription: String
        var edit: @Sendable (inout GuardPolicySpec) -> Void

        init(_ field: String?, _ name: String, _ edit: @escaping @Sendable (inout GuardPolicySpec) -> Void) {
            (self.field, testDescription, self.edit) = (field, name, edit)
        }

        static func bounds(
            _ list: String, _ name: String, isRight: Bool = false,
            _ path: any WritableKeyPath<PolicyBounds, NameBounds?> & Sendable
        ) -> Case {
            Case(isRight ? nil : "spec.bounds.\(list).deny[0]", name) {
                var bounds = PolicyBounds()
                bounds[keyPath: path] = NameBounds(deny: [name])
                $0.bounds = bounds
            }
        }

        static func group(_ name: String, isRight: Bool = false) -> Case {
            Case(isRight ? nil : "spec.match.groups[0]", name) { $0.match.groups = [name] }
        }

        static func approver(_ name: String, isRight: Bool = false) -> Case {
            Case(isRight ? nil : "spec.approvals[0].from.users[0]", name) {
                $0.approvals[0].from.users = [name]
            }
        }
    }

    static let cases: [Case] = [
        .bounds("gpuClasses", "\u{201E}amd-mi300x\u{201C}", \.gpuClasses), .bounds("gpuClasses", "AMD-*", \.gpuClasses),
        .bounds("gpuClasses", "amd-mi300x, nvidia-l4", \.gpuClasses), .bounds("gpuClasses", "amd_mi300x", \.gpuClasses),
        .bounds("gpuClasses", "amd-mi300x\u{200B}", \.gpuClasses), .bounds("gpuClasses", "-h100*", \.gpuClasses),
        .bounds("gpuClasses", "*-80gb", isRight: true, \.gpuClasses),
        .bounds("gpuClasses", "*", isRight: true, \.gpuClasses),
        .bounds("instanceTypes", "p5.48xlarge p4d.24xlarge", \.instanceTypes),
        .bounds("instanceTypes", "Standard_ND96isr_H100_v5", isRight: true, \.instanceTypes),
        .bounds("instanceTypes", "BM.GPU.H100.*", isRight: true, \.instanceTypes),
        .bounds("regions", "us\u{2013}east\u{2013}1", \.regions), .bounds("regions", "us-east-1 us-west-2", \.regions),
        .bounds("regions", " us-east-1", \.regions), .bounds("regions", "'us-*'", \.regions),
        .bounds("regions", "West Europe", isRight: true, \.regions),
        .bounds("regions", "US-East-1", isRight: true, \.regions),
        .bounds("regions", "m\u{FC}nchen-2", isRight: true, \.regions), .bounds("zones", "eu-west-1a,b", \.zones),
        .bounds("retrievalRegions", "\u{AB}us\u{BB}", \.retrievalRegions),
        .bounds("tools", "shell, kubectl", \.tools), .bounds("tools", "Bash(git:*, ls)", isRight: true, \.tools),
        .bounds("models", "acme-1\u{FEFF}", \.models), .bounds("models", "acme/large:1", isRight: true, \.models),
        .group("interns "), .group("\u{2018}interns\u{2019}"), .group("interns;guests"), .group("inter\u{AD}ns"),
        .group("Platform Team", isRight: true), .group("CN=ops,OU=IT Staff,DC=example", isRight: true),
        .group("O\u{2019}Brien*", isRight: true), .group("system:serviceaccounts:*", isRight: true),
        .approver("alice*"), .approver("\"alice\""), .approver("alice@example.com", isRight: true),
        Case("spec.match.namespaces[1]", "Shop") { $0.match.namespaces = ["shop-*", "Shop"] },
        Case("spec.match.namespaces[0]", "shop.prod") { $0.match.namespaces = ["shop.prod"] },
        Case("spec.match.agents.names[0]", "DevOps") {
            $0.match.agents = AgentMatch()
            $0.match.agents?.names = ["DevOps"]
        },
        Case("spec.match.namespaceSelector", "a label in quotes") {
            $0.match.namespaceSelector = LabelSelector(matchLabels: ["env": "\u{201C}prod\u{201D}"])
        },
        Case(nil, "a label") { $0.match.namespaceSelector = LabelSelector(matchLabels: ["env": "Prod_1"]) },
        Case("spec.bounds.maxNodesPerPool", "nodes of agents") {
            $0.match.kinds = [.agentConfig]
            $0.bounds = PolicyBounds()
            $0.bounds?.maxNodesPerPool = 3
        },
        Case("spec.approvals[0].when", "an impact in small letters") { $0.approvals[0].when = "plan.impact == 'high'" },
        Case("spec.approvals[0].when", "an impact that there is not") {
            $0.approvals[0].when = "cost.hourlyDelta > 5.0 && plan.impact in ['High', 'Critical']"
        },
        Case(nil, "impacts that there are") { $0.approvals[0].when = "'High' == plan.impact || plan.impact != 'Low'" },
        Case("spec.matchConditions[0].expression", "a kind by its plural") {
            var condition = MatchCondition()
            (condition.name, condition.expression) = ("pools", "object != null && object.kind == 'GPUNodePools'")
            $0.matchConditions = [condition]
        },
        Case("spec.breakGlass.from.groups[0]", "on-call or admins") {
            $0.breakGlass = BreakGlass()
            $0.breakGlass?.from.groups = ["on-call,admins"]
        },
        Case("spec.identities[0].users[0]", "alice with a blank") {
            $0.identities = [PersonIdentity(person: "Alice", users: ["alice "], principals: ["alice@example.com"])]
        },
    ]

    @Test("an entry that can match nothing is reported with its field, and blocks nothing", arguments: cases)
    func table(_ test: Case) {
        let policy = Fixture.policy {
            $0.approvals[0].from.groups = ["approvers"]
            test.edit(&$0)
        }
        #expect(policy.ignoredEntries.map(\.field) == [test.field].compactMap(\.self))
        #expect(policy.problems == [])
    }

    @Test("the message has the entry with its invisible characters, and what to write")
    func message() {
        let policy = Fixture.bounds { $0.gpuClasses = NameBounds(deny: ["amd-*", "nvidia-l4\u{200B}"]) }
        #expect(
            policy.ignoredEntries.map(\.description) == [
                """
                spec.bounds.gpuClasses.deny[1]: "(spelled nvidia-l4\\u{200b})" cannot match anything: a GPU class contains only \
                lower-case letters, digits, - and ., such as nvidia-a100-*; write each name as its own entry
                """
            ])
    }

    struct Place: Sendable {
        var denied: String
        var region: String
        var isDenied: Bool
    }

    @Test(
        "regions are compared as clouds read them, and a wrong entry does not begin to deny",
        arguments: [
            Place(denied: "us-*", region: "US-East-1", isDenied: true),
            Place(denied: "us-*", region: " us-east-1", isDenied: true),
            Place(denied: "us-*", region: "\u{201C}us-east-1\u{201D}", isDenied: true),
            Place(denied: "us-*", region: "us\u{2011}east\u{2011}1", isDenied: true),
            Place(denied: "us-*", region: "eu-west-1", isDenied: false),
            Place(denied: "EU-West-*", region: "eu-west-1", isDenied: true),
            Place(denied: "westeurope", region: "West Europe", isDenied: true),
            Place(denied: "West Europe", region: "westeurope", isDenied: true),
            Place(denied: "\u{2018}eu-west-1\u{2019}", region: "eu-west-1", isDenied: false),
            Place(denied: " eu-west-1", region: "eu-west-1", isDenied: false),
        ])
    func regions(_ place: Place) {
        let pool = Fixture.request([Fixture.change(to: Fixture.pool { ($0.replicas, $0.region) = (3, place.region) })])
        let agent = Fixture.request([
            Fixture.change(
                to: Fixture.agent {
                    var index = RetrievalIndex()
                    (index.index, index.region) = ("docs", place.region)
                    $0.retrieval = [index]
                })
        ])
        let policy = Fixture.bounds {
            $0.regions = NameBounds(deny: [place.denied])
            $0.retrievalRegions = $0.regions
        }
        #expect(Gate.assess(pool, in: Fixture.context([policy])).ruleNames == (place.isDenied ? ["guard/regions"] : []))
        #expect(
            Gate.assess(agent, in: Fixture.context([policy])).ruleNames
                == (place.isDenied ? ["guard/retrievalRegions"] : [])
        )
    }

    @Test("the same is true for zones and instance types, and for allowed names")
    func allowed() {
        let pool = Fixture.pool {
            ($0.replicas, $0.instanceType, $0.zones) = (3, "standard_nd96isr_h100_v5", ["EU-West-1a"])
        }
        let policy = Fixture.bounds {
            $0.instanceTypes = NameBounds(allow: ["Standard_ND96*"])
            $0.zones = NameBounds(allow: ["eu-west-1*"])
        }
        let before = Fixture.pool { ($0.instanceType, $0.zones) = (pool.instanceType, pool.zones) }
        let request = Fixture.request([Fixture.change(from: before, to: pool)])
        #expect(Gate.assess(request, in: Fixture.context([policy])).ruleNames == [])
    }
}
