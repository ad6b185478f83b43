import ArgumentParser
import InterlockCheck
import InterlockReports
import JSON
import Text

struct PolicyTestCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "test",
        abstract: "Run test cases for policies.",
        discussion: """
            A test file lists the policies and the test cases. Each case has a change and the expected verdict:

              policy: no-a100.yaml                  # a file or a list, relative to this file
              with: [prices.yaml]                   # prices and namespaces for the cases
              enforce: true                         # optional: Audit and Warn count as Enforce
              cases:
              - name: an A100 pool outside production is denied
                given:
                  namespace: {name: dev, labels: {env: nonprod}}
                  object:
                    kind: GPUNodePool
                    metadata: {name: train}
                    spec: {gpuClass: nvidia-a100-40gb, region: eu-west-1, replicas: 1, provider: {none: {}}}
                expect: {decision: Deny, rule: no-a100/gpuClasses, message: nvidia-a100}

            oldObject is the currently admitted object; a case without object tests its deletion. others lists other \
            admitted objects. A case can also set requester, groups, agent and now. For a directory, the command runs \
            every *.test.yaml file.

              interlock policy test examples/policies

            Exit codes: 0 if all cases passed, otherwise 1.
            """)

    @Argument(help: ArgumentHelp("Test files, or directories with *.test.yaml files.", valueName: "path"))
    var paths: [String]

    @OptionGroup var output: OutputOptions

    func run() async throws {
        let files = try InputFiles.texts(of: paths, for: .policyTests).map { try PolicyTestFile($0) }
        let outcomes = try files.flatMap { try PolicyTestRun($0).outcomes() }
        let failed = outcomes.count { !$0.failures.isEmpty }
        switch output.output {
        case .json, .yaml: output.write(.array(outcomes.map(PolicyTestReport.json)))
        case .text:
            let terminal = output.terminal
            for outcome in outcomes { PolicyTestReport.lines(outcome, terminal).forEach { terminal.line($0) } }
            terminal.line(
                terminal.styled(
                    "\(NumberText.count(outcomes.count, "case")): \(outcomes.count - failed) passed, \(failed) failed.",
                    failed == 0 ? .green : .red, .bold))
        }
        if failed > 0 { throw CommandExit(code: .error, message: nil) }
    }
}
