import JSON
import Terraform
import Testing

@Suite("Rejected plans")
struct RefusalTests {
    static let minimal: JSONValue = [
        "format_version": "1.2", "planned_values": [:], "resource_changes": [],
    ]

    private static func readingError(of json: JSONValue) -> TerraformError? {
        do throws(TerraformError) {
            _ = try TerraformPlan.read(json)
            return nil
        } catch {
            return error
        }
    }

    private static func readingError(of bytes: [UInt8], limits: PlanLimits = PlanLimits()) -> TerraformError? {
        do throws(TerraformError) {
            _ = try TerraformPlan.read(parsing: bytes, limits: limits)
            return nil
        } catch {
            return error
        }
    }

    @Test("formats 1.x are accepted", arguments: ["1.0", "1.1", "1.2", "1.99"])
    func formats(version: String) {
        var json = Self.minimal
        json["format_version"] = .string(version)
        #expect(Self.readingError(of: json) == nil)
    }

    @Test(
        "other formats are rejected with advice",
        arguments: ["0.1", "0.2", "2.0", "10.0", "1", "1.", "1.x", "", "1.2.3", "-1.0"])
    func otherFormats(version: String) {
        var json = Self.minimal
        json["format_version"] = .string(version)
        let error = Self.readingError(of: json)
        #expect(error?.reason == .unsupportedFormat)
        #expect(
            error?.description
                == """
                the plan's format_version is "\(version)", and only 1.x is supported; create the plan with Terraform \
                1.1 or later
                """)
    }

    @Test(
        "other documents are rejected, and the message contains the correct command",
        arguments: [
            (#"{"format_version": "1.0", "terraform_version": "1.11.4", "values": {}}"#, "this is a state"),
            (#"{"version": 4, "serial": 3, "lineage": "x", "resources": []}"#, "this is a state file"),
            (#"{"format_version": "1.2"}"#, "planned_values and resource_changes are missing"),
            (#"{"kind": "List"}"#, "format_version is missing"),
            (#"[]"#, "a plan is a JSON object, not array"),
            (#"{"@level": "info", "type": "version"}"#, "this is a message of"),
        ])
    func notPlans(text: String, beginning: String) {
        let error = Self.readingError(of: Array(text.utf8))
        #expect(error?.reason == .notAPlan)
        #expect(error?.description.hasPrefix(beginning) == true)
        #expect(error?.description.contains("terraform show -json plan.out") == true)
    }

    @Test("the output of `terraform plan -json` is not a plan")
    func stream() {
        let lines = """
            {"@level":"info","@message":"Terraform 1.11.4","@module":"terraform.ui","terraform":"1.11.4","type":"version"}
            {"@level":"info","@message":"Plan: 1 to add","type":"change_summary"}
            """
        let error = Self.readingError(of: Array(lines.utf8))
        #expect(error?.reason == .notAPlan)
        #expect(error?.description.contains("run `terraform plan -out=plan.out`") == true)
    }

    @Test(
        "other files are rejected with their type",
        arguments: [
            (Array("PK".utf8) + [3, 4, 20, 0], "this is a binary plan; run `terraform show -json`"),
            ([0xFF, 0xFE, 0x7B, 0x00], "the plan is not JSON at line 1, column 2"),
            (Array(" \n".utf8), "the plan is empty"),
            (Array("Terraform will perform the following actions".utf8), "the plan is not JSON at line 1, column 1"),
            (Array(#"{"format_version": "1.2""#.utf8), "the plan is not JSON at line 1"),
        ])
    func notJSON(bytes: [UInt8], beginning: String) {
        let error = Self.readingError(of: bytes)
        #expect(error?.reason == .notJSON)
        #expect(error?.description.hasPrefix(beginning) == true)
    }

    @Test("a plan with a byte order mark is accepted")
    func byteOrderMark() throws {
        let plan = try TerraformPlan.read(parsing: [0xEF, 0xBB, 0xBF] + Self.minimal.canonicalBytes())
        #expect(plan.formatVersion == "1.2")
    }

    @Test("a plan that failed, is incomplete or cannot be applied is rejected")
    func ends() throws {
        let errored = Self.readingError(of: try Fixture.bytes("errored"))
        #expect(errored?.reason == .failedPlan)
        let targeted = Self.readingError(of: try Fixture.bytes("targeted"))
        #expect(targeted?.reason == .incompletePlan)
        #expect(targeted?.description.contains("plan again without -target") == true)
        var blocked = try Fixture.json("create-a100")
        blocked["applyable"] = false
        #expect(Self.readingError(of: blocked)?.reason == .failedPlan)
        var odd = Self.minimal
        odd["errored"] = "no"
        #expect(Self.readingError(of: odd)?.reason == .malformed)
    }

    @Test("a plan without changes is accepted, although it cannot be applied")
    func nothing() throws {
        let plan = try Fixture.plan("nothing")
        #expect(plan.changes.map(\.operation) == [.noOp])
        #expect(plan.changes.allSatisfy { !$0.hasChanges })
    }

    @Test("size and depth are limited")
    func limits() throws {
        let bytes = try Fixture.bytes("create-a100")
        let large = Self.readingError(of: bytes, limits: PlanLimits(maximumBytes: 1000))
        #expect(large?.reason == .tooLarge)
        var deep: JSONValue = "x"
        for _ in 0..<200 { deep = [deep] }
        var json = Self.minimal
        json["variables"] = deep
        #expect(Self.readingError(of: json)?.reason == .tooLarge)
        #expect(Self.readingError(of: json.canonicalBytes())?.description == "the plan nests deeper than 128 levels")
    }

    @Test(
        "an invalid entry is an error for the whole plan, which names it",
        arguments: [
            (#"{}"#, "an entry of resource_changes has no address"),
            (#"{"address": "a.b"}"#, "a.b in resource_changes has no change.actions"),
            (
                #"{"address": "a.b", "change": {"actions": ["explode"]}}"#,
                "a.b in resource_changes has unknown actions"
            ),
            (
                #"{"address": "a.b", "change": {"actions": ["create"]}}"#, "a.b in resource_changes has no type"
            ),
            (
                #"{"address": "a.b", "type": "a", "name": "b", "change": {"actions": ["update"], "after": {}}}"#,
                "a.b in resource_changes has no change.before"
            ),
            (
                #"{"address": "a.b", "type": "a", "name": "b", "change": {"actions": ["create"], "after": null}}"#,
                "a.b in resource_changes has no change.after"
            ),
            (
                #"{"address": "a.b", "module_address": "x", "change": {"actions": ["no-op"]}}"#,
                "a.b in resource_changes has a module_address that cannot be read"
            ),
        ])
    func entries(text: String, beginning: String) throws {
        var json = Self.minimal
        json["resource_changes"] = .array([try JSONValue(parsing: text)])
        let error = Self.readingError(of: json)
        #expect(error?.reason == .malformed)
        #expect(error?.description.hasPrefix(beginning) == true)
    }

    @Test("values, changes and GPU machines are limited, and the error names the number")
    func counts() {
        func plan(_ action: String) -> [UInt8] {
            var json = Self.minimal
            let values: JSONValue = ["instance_type": "p5.48xlarge"]
            json["resource_changes"] = .array(
                ["a", "b", "c"].map { (name: String) -> JSONValue in
                    [
                        "address": .string("aws_instance.\(name)"), "type": "aws_instance", "name": .string(name),
                        "change": ["actions": [.string(action)], "before": values, "after": values],
                    ]
                })
            return json.canonicalBytes()
        }
        #expect(Self.readingError(of: plan("update"), limits: PlanLimits(maximumChanges: 3)) == nil)
        for (action, limits, words) in [
            ("update", PlanLimits(maximumChanges: 2), "2 resource changes"),
            ("no-op", PlanLimits(maximumChanges: 2), "2 GPU instances and instance groups"),
            ("no-op", PlanLimits(maximumValues: 20), "20 values"),
        ] {
            let error = Self.readingError(of: plan(action), limits: limits)
            #expect(error?.description == "the plan exceeds the limit of \(words); split the configuration")
        }
    }
}
