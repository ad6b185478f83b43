import JSON
import Machines
import Seeds
import Terraform
import Testing

@Suite("Malformed plans")
struct HostilePlanTests {
    @Test(
        "a plan with wrong types is accepted or rejected, and causes no crash",
        arguments: [
            "create-a100", "dynamic", "groups", "mixed-weights", "modules", "nested", "services", "template-replaced",
            "scale-group", "sensitive", "storage", "written/azure-nodes",
            "written/google-clusters", "written/google-nodes",
        ])
    func mutations(name: String) throws {
        let original = try Fixture.json(name)
        let seed = UInt64.random(in: 0...UInt64.max)
        // A crash reports nothing, so the seed comes first.
        print("mutations of \(name): seed \(seed)")
        var generator = SeededGenerator(seed: seed)
        var read = 0
        for _ in 0..<60 {
            let mutated = Self.mutate(original, share: 0.002, &generator)
            do throws(TerraformError) {
                let plan = try TerraformPlan.read(mutated)
                // Computed properties must not crash either.
                for change in plan.changes {
                    _ = change.hasChanges
                    for capacity in change.capacity { _ = capacity.after?.worstCaseNodes.value }
                }
                read += 1
            } catch {
                #expect(!error.description.isEmpty)
            }
        }
        #expect(read > 0, "no plan at all was read with the seed \(seed)")
    }

    @Test(
        "a cluster that names itself as its cluster causes no endless search for its region",
        arguments: [("google_container_cluster", "cluster"), ("azurerm_kubernetes_cluster", "kubernetes_cluster_id")])
    func ownParent(type: String, field: String) throws {
        var cluster: JSONValue = ["id": "main", "name": "main"]
        cluster[field] = "main"
        let plan = try WrittenPlan(.init(address: "\(type).main", actions: ["delete"], before: cluster)).read()
        #expect(plan.changes.count == 1 && plan.changes.first?.regions?.value == nil)
    }

    private static func mutate(_ json: JSONValue, share: Double, _ generator: inout SeededGenerator) -> JSONValue {
        if Double.random(in: 0..<1, using: &generator) < share { return junk.randomElement(using: &generator) ?? .null }
        switch json {
        case .array(let elements): return .array(elements.map { mutate($0, share: share, &generator) })
        case .object(let object): return .object(object.mapValues { mutate($0, share: share, &generator) })
        default: return json
        }
    }

    private static let junk: [JSONValue] = [
        .null, true, false, 0, -1, .integer(.max), .integer(.min), 0.5, 1e300, "", "p4d.24xlarge", "\u{0}", "[", "a[\"",
        "module.", "]", "$Latest", "9223372036854775807", "-1", [], [[]], [.null], [:], ["id": true],
        ["references": ["var.a", "module.b.c", "local.d", "each.value", "aws_launch_template.x[\"", "."]],
        [["instance_type": "p5.48xlarge"]], .string(String(repeating: "x", count: 10_000)),
        .array(Array(repeating: true, count: 1000)),
    ]

    @Test("sizes that are too large are unknown, and cause no overflow")
    func sizes() throws {
        var json = try Fixture.json("written/google-clusters")
        let pool: JSONValue = [
            "address": "google_container_node_pool.huge", "mode": "managed", "type": "google_container_node_pool",
            "name": "huge", "provider_name": "registry.terraform.io/hashicorp/google",
            "change": [
                "actions": ["create"], "before": .null,
                "after": [
                    "location": "europe-west4", "node_count": .integer(.max), "node_locations": ["a", "b"],
                    "node_config": [["machine_type": "a2-highgpu-8g"]],
                ],
            ],
        ]
        json["resource_changes"] = [pool]
        let capacity = try TerraformPlan.read(json).changes.first?.capacity.first?.after
        #expect(capacity?.nodes.reason == "the number of nodes is too large to count")
    }

    @Test("negative sizes are unknown", arguments: [-1, Int64.min])
    func negative(size: Int64) throws {
        var json = try Fixture.json("scale-group")
        var changes = json["resource_changes"]?.arrayValue ?? []
        for index in changes.indices where changes[index]["name"] == "trainer" {
            changes[index]["change"]?["after"]?["desired_capacity"] = .integer(size)
        }
        json["resource_changes"] = .array(changes)
        let group = try TerraformPlan.read(json).changes.first { $0.address == "aws_autoscaling_group.trainer" }
        #expect(group?.capacity.first?.after?.nodes.reason == "desired_capacity is negative")
    }

    @Test("the largest number of virtual CPUs causes no crash")
    func manyCPUs() throws {
        var json = try Fixture.json("groups")
        var changes = json["resource_changes"]?.arrayValue ?? []
        for index in changes.indices where changes[index]["type"] == "aws_batch_compute_environment" {
            var resources = try #require(changes[index][path: "change", "after", "compute_resources"]?[0])
            resources["max_vcpus"] = .integer(.max)
            changes[index]["change"]?["after"]?["compute_resources"] = [resources]
        }
        json["resource_changes"] = .array(changes)
        #expect(try TerraformPlan.read(json).changes.contains { $0.address == "aws_batch_compute_environment.batch" })
    }

    @Test("a launch template's version that cannot exist is unknown", arguments: [Int64.min, -1, .max])
    func impossibleVersion(version: Int64) throws {
        var json = try Fixture.json("template-change")
        var changes = json["resource_changes"]?.arrayValue ?? []
        let index = try #require(changes.firstIndex { $0["name"] == "following" })
        var template = try #require(changes[index][path: "change", "after", "launch_template"]?[0])
        template["version"] = .string("\(version)")
        changes[index]["change"]?["after"]?["launch_template"] = [template]
        changes[index]["change"]?["after_unknown"] = [:]
        json["resource_changes"] = .array(changes)
        let group = try TerraformPlan.read(json).changes.first { $0.address == "aws_autoscaling_group.following" }
        let reasons = group?.capacity.flatMap { $0.after?.unproven ?? [] } ?? []
        #expect(reasons.contains { $0.contains("is not the one that the plan shows") })
    }

    @Test("circular references end", .timeLimit(.minutes(5)))
    func circles() throws {
        var json = try Fixture.json("create-a100")
        let module: JSONValue = [
            "outputs": ["id": ["expression": ["references": ["module.b.id", "module.b", "var.x"]]]]
        ]
        var root = json["configuration"]?["root_module"] ?? [:]
        root["module_calls"] = [
            "a": ["module": module, "expressions": ["x": ["references": ["module.a.id", "module.b.id"]]]],
            "b": ["module": module, "expressions": ["x": ["references": ["module.a.id"]]]],
        ]
        var resources = root["resources"]?.arrayValue ?? []
        for index in resources.indices where resources[index]["type"] == "aws_autoscaling_group" {
            resources[index]["expressions"]?["launch_template"] = [["id": ["references": ["module.a.id", "module.b"]]]]
        }
        root["resources"] = .array(resources)
        json["configuration"]?["root_module"] = root
        let group = try TerraformPlan.read(json).changes.first { $0.type == "aws_autoscaling_group" }
        #expect(group?.capacity.first?.after?.isProvenGPU == false)
    }
}

extension HostilePlanTests {
    @Test("messages contain no characters that control a terminal or change the text direction")
    func terminals() throws {
        let evil = "\u{1b}[2J\u{202E}evil"
        var json = RefusalTests.minimal
        json["resource_changes"] = [
            [
                "address": .string("aws_autoscaling_group.a[\"\(evil)\"]"), "type": "aws_autoscaling_group",
                "name": "a",
                "change": [
                    "actions": ["create"], "before": .null,
                    "after": [
                        "min_size": 1, "max_size": 1, "launch_template": [["id": .string(evil)]],
                        "availability_zones": [.string(evil)],
                    ],
                ],
            ]
        ]
        let change = try #require(try TerraformPlan.read(json).changes.first)
        #expect(change.address == #"aws_autoscaling_group.a["<U+001B>[2J<U+202E>evil"]"#)
        let after = try #require(change.capacity.first?.after)
        #expect(after.gpuClass.reason?.contains(#"names <U+001B>[2J<U+202E>evil, which"#) == true)
        for text in after.unproven + after.zones { #expect(!text.contains("\u{1b}") && !text.contains("\u{202E}")) }
    }
}
