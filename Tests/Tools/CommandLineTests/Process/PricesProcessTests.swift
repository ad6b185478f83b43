import Foundation
import ProgramRuns
import RepositoryRoot
import Testing

@Suite("interlock prices as a process")
struct PricesProcessTests {
    private func run(_ arguments: [String], input: String = "") async throws -> ProgramRun {
        // The test must not use a cluster of this machine.
        try await ProgramRun(
            [ControllerUnderTest.program()] + arguments, input: input, environment: ["KUBECONFIG": "/none/such"])
    }

    private var book: String {
        repositoryRoot.appending(path: "examples/prices/aws-us-east-1.yaml")
            .path
    }

    private func pool(_ type: String) -> String {
        """
        apiVersion: interlock.dev/v1alpha1
        kind: GPUNodePool
        metadata: {name: h100, namespace: shop}
        spec:
          {gpuClass: nvidia-h100-80gb, instanceType: \(type), gpusPerNode: 8, replicas: 2, region: us-east-1, provider: {none: {}}}
        """
    }

    @Test("a pool of a file is priced without a cluster, for the given time")
    func file() async throws {
        let now = try await run(
            ["prices", "-", "--book", book, "--at", "2026-11-22T00:00:00Z"], input: pool("p5.48xlarge"))
        #expect(now.code == 0, "\(now)")
        #expect(now.output.contains("  per hour    110.08 USD\n"))
        #expect(now.output.contains("  per month   80,358.40 USD  (730 hours)\n"))
        let before = try await run(
            ["prices", "-", "--book", book, "--at", "2025-05-31T23:59:59Z"], input: pool("p5.48xlarge"))
        #expect(before.output.contains("  per hour    196.64 USD\n"))
    }

    @Test("a pool without a price exits with 1 and a message")
    func unpriced() async throws {
        let outcome = try await run(["prices", "-", "--book", book], input: pool("x1.large"))
        #expect(outcome.code == 1 && outcome.output.contains("no price is known"), "\(outcome)")
    }

    @Test("a price list becomes a PriceBook; an error in it prints only a message")
    func importing() async throws {
        let list = "instanceType,hourly\np5.48xlarge,10.5\n"
        let good = try await run(["prices", "import", "--csv", "-", "--currency", "USD"], input: list)
        #expect(good.code == 0 && good.output.contains("hourly: \"10.5\"") || good.output.contains("10.50"), "\(good)")
        let bad = try await run(["prices", "import", "--csv", "-", "--currency", "USD"], input: list + "a,1;5\n")
        #expect(bad.code == 1 && bad.output.isEmpty)
        #expect(bad.errors.contains("standard input:3: hourly: \"1;5\" is not an amount"), "\(bad.errors)")
    }

    @Test("built-in prices price a pool, and say where they came from")
    func builtIn() async throws {
        let made = try await run(["prices", "import", "--built-in", "aws", "--region", "us-east-1"])
        #expect(made.code == 0 && made.errors.contains("days old)"), "\(made)")
        let file = FileManager.default.temporaryDirectory.appending(path: "prices-\(UUID().uuidString).yaml")
        try Data(made.output.utf8).write(to: file)
        defer { try? FileManager.default.removeItem(at: file) }
        let shown = try await run(["prices", "-", "--book", file.path], input: pool("p5.48xlarge"))
        #expect(shown.code == 0 && shown.output.contains("  source      AWS list prices"), "\(shown)")
    }

    @Test("a region without prices is named, and the other regions are printed")
    func unknownRegion() async throws {
        let outcome = try await run(["prices", "import", "--built-in", "azure", "--region", "mars", "West Europe"])
        #expect(outcome.code == 1 && outcome.errors.contains("there is no price in mars"), "\(outcome.errors)")
        #expect(outcome.output.contains("region: westeurope") && outcome.output.contains("# Incomplete: "))
    }

    @Test(
        "wrong use exits with 1 and a message",
        arguments: [
            (["prices", "import", "--currency", "USD"], "exactly one source of prices"),
            (["prices", "import", "--csv", "-", "--currency", "dollars"], "--currency must be an ISO 4217 code"),
            (["prices", "import", "--csv", "/none/such", "--currency", "USD"], "/none/such: cannot be read"),
            (
                ["prices", "import", "--opencost", "localhost", "--currency", "USD"],
                "this is not a valid OpenCost address"
            ),
            (["prices", "import", "--csv", "-"], "specify the currency"),
            (["prices", "import", "--built-in", "moon"], "aws, google or azure"),
            (["prices", "import", "--built-in", "aws", "--currency", "EUR"], "does not convert"),
            (["prices", "import", "--built-in", "google", "--attach", "g2-standard-4:l4:1"], "an N1 type"),
            (["prices", "import", "--azure", "/none/such"], "/none/such: cannot be read"),
            (["prices", "pool/a/b/c", "--book", "/none"], "is not a valid pool name"),
            (["cost", "--month", "2026-13"], "2026-13"), (["cost", "--by", "colour"], "colour"),
        ])
    func wrongUse(arguments: [String], message: String) async throws {
        let outcome = try await run(arguments)
        #expect(outcome.code == 1 && outcome.output.isEmpty, "\(outcome)")
        #expect(outcome.errors.contains(message), "\(outcome.errors)")
    }
}
