import Foundation
import Gate
import InterlockClient
import JSON
import RepositoryRoot
import Testing

@testable import InterlockCheck
@testable import InterlockReports
@testable import ToolFixtures

@Suite("The positions of Terraform's resources")
struct TerraformSourceTests {
    private static func blocks(_ text: String) -> [String] {
        var scanner = ConfigurationScanner(Array(text.utf8))
        return scanner.blocks().map { block in
            let source = block.source.map { " from \($0)" } ?? ""
            return "\(([block.kind] + block.labels).joined(separator: " ")) \(block.line):\(block.column)\(source)"
        }
    }

    @Test("blocks are found by their first lines, with any text, comments and heredocs between them")
    func scanning() {
        let text = #"""
            # resource "not" "this" {
            /* resource "not" "that" {
            } */ resource "aws_instance" "node" { ami = "x" }
            locals {
              text = "resource \"a\" \"b\" { ${join("}", ["{"])}"
              more = <<-EOT
                resource "in" "heredoc" {
              EOT
            }
              module "pool" { // after
                settings = { source = "not this" }
                source = "./pool"
              }
            data "aws_ami" "gpu" {
              filter {
                name = "resource"
              }
            }
            """#
        #expect(
            Self.blocks(text) == [
                "resource aws_instance node 3:6", "locals 4:1", "module pool 10:3 from ./pool", "data aws_ami gpu 14:1",
            ])
    }

    @Test(
        "other text ends without a block, or with the blocks before it",
        arguments: [
            "", "\"", "resource \"a", "${", "<<", "<<-X", "}}}}", "resource \"a\" \"b\"\n{", "/*", "\"${\"",
            "\u{0}\u{FF}{",
        ])
    func broken(text: String) {
        #expect(Self.blocks(text).count <= 1)
    }

    private static func folder(_ files: [String: String]) throws -> URL {
        let root = FileManager.default.temporaryDirectory.appending(path: "interlock-source-\(UUID().uuidString)")
        for (name, text) in files {
            let url = root.appending(path: name)
            try FileManager.default.createDirectory(
                at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data(text.utf8).write(to: url)
        }
        return root
    }

    @Test("a resource has its position in the module's folder; for a registry's module, that of the call")
    func modules() throws {
        let root = try Self.folder([
            "live/main.tf": """
            module "pool" {
              for_each = {}
              source   = "../modules/pool"
            }

            module "eks" {
              source  = "terraform-aws-modules/eks/aws"
              version = "20.0.0"
            }
            """,
            "modules/pool/group.tf": "\n\nresource \"aws_autoscaling_group\" \"this\" {\n}\n",
        ])
        defer { try? FileManager.default.removeItem(at: root) }
        let source = try TerraformSource(folder: root.path + "/live/")
        func line(_ address: String) -> String? {
            source.place(of: address)?.description.replacing(root.path, with: "")
        }
        #expect(
            line(#"module.pool["a.b[\"0\"] c"].aws_autoscaling_group.this[0] part[1]"#)
                == "/modules/pool/group.tf:3:1")
        #expect(line("module.eks.module.group[\"x\"].aws_autoscaling_group.this[0]") == "/live/main.tf:6:1")
        #expect(line("aws_instance.nowhere") == nil)
        #expect(line("module.unknown.aws_instance.a") == nil)
    }

    @Test("a folder without resources is an error, so that a mistyped path is noticed")
    func nothing() throws {
        let root = try Self.folder(["readme.md": "x"])
        defer { try? FileManager.default.removeItem(at: root) }
        #expect(throws: (any Error).self) { try TerraformSource(folder: root.path) }
        #expect(throws: (any Error).self) { try TerraformSource(folder: root.path + "/nowhere") }
    }

    @Test("modules that call each other end")
    func circle() throws {
        let root = try Self.folder([
            "main.tf": "module \"a\" {\n  source = \"./\"\n}\n"
        ])
        defer { try? FileManager.default.removeItem(at: root) }
        let source = try TerraformSource(folder: root.path)
        #expect(source.place(of: "module.a.module.a.aws_x.y") == nil)
    }

    @Test("findings of a plan from standard input have a location and the address")
    func pipe() throws {
        let path = repositoryRoot.appending(path: "Tests/Domain/TerraformTests/Fixtures/create-a100/plan.json").path
        var input = CheckInput(policies: [CheckFixture.text(CheckFixture.noA100, name: "policy.yaml")])
        input.plans = [
            PlanInput(SourceText(name: UserFile.standardInput, bytes: try InputFiles.text(of: path).bytes))
        ]
        let report = input.report(CheckFixture.settings { $0.namespaceLabels = ["env": "nonprod"] })
        let results = SARIFDocument.json(report)["runs"]?[0]?["results"]?.arrayValue ?? []
        let result = try #require(results.first { $0["ruleId"] == "no-a100/gpuClasses" })
        let location = try #require(result["locations"]?[0])
        #expect(location[path: "physicalLocation", "artifactLocation", "uri"] == "standard%20input")
        let name = location["logicalLocations"]?[0]?["fullyQualifiedName"]?.stringValue
        #expect(name?.hasPrefix("aws_") == true)
    }

    @Test("findings have the position of the resource, or of the change with the highest impact")
    func findings() throws {
        let folder = repositoryRoot.appending(path: "Tests/Domain/TerraformTests/Fixtures/create-a100").path
        var input = CheckInput(policies: [CheckFixture.text(CheckFixture.noA100, name: "policy.yaml")])
        input.plans = [try CheckTerraformTests.fixture("create-a100")]
        input.source = try TerraformSource(folder: folder)
        let settings = CheckFixture.settings { $0.namespaceLabels = ["env": "nonprod"] }
        let report = input.report(settings)
        let finding = try #require(report.findings.first { $0.rule == "no-a100/gpuClasses" && $0.level == .denied })
        #expect(finding.place.source == folder + "/main.tf")
        #expect(finding.place.line != nil)
        let wrong = report.findings.filter { $0.level != .note && $0.place.line == nil }
        #expect(wrong.isEmpty, "\(wrong)")
        let results = SARIFDocument.json(report)["runs"]?[0]?["results"]?.arrayValue ?? []
        let lines = results.compactMap { result in
            result[path: "locations"]?[0]?[path: "physicalLocation", "region", "startLine"]?.integerValue
        }
        #expect(!lines.isEmpty)
        let text = CheckText(terminal: Terminal(isColoured: false, isInteractive: false) { _ in }, texts: input.texts)
            .lines(of: finding)
        #expect(text.contains { $0.contains("resource \"aws_") }, "\(text)")
    }
}
