import ArgumentParser
import InterlockConsole
import InterlockDemo
import InterlockReports

struct DemoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "demo",
        abstract: "Run a demo on an embedded API server, without a cluster.",
        discussion: """
            Starts an API server and the controller, and applies the files in examples/story: a small change that is \
            admitted, hardware that is denied, a tripled pool that requires two approvals, a budget, an agent that \
            uses plain kubectl, drift, and a controller that is killed. Each step is verified against the API server.

            The API server keeps running afterward, so that you can explore with kubectl. Press Ctrl-C to stop it. \
            With --once, the command exits after the demo, with 0 if all checks passed and 1 otherwise.

            With --console, your browser instead opens the console of a simulated company, with a month of history \
            and changes that are pending your approval.

              interlock demo --console
              interlock demo --console --no-open --console-port 8099
            """)

    @Flag(help: "Exit after the demo, with 0 if all checks passed.")
    var once = false

    @Option(help: ArgumentHelp("The API server's port on 127.0.0.1. 0 selects a free port.", valueName: "port"))
    var port = 0

    @Flag(help: "Open the console of a simulated company.")
    var console = false

    @Flag(inversion: .prefixedNo, help: "With --console: open the browser.")
    var open = true

    @Option(
        help: ArgumentHelp("With --console: the local port of the console. Default: a free port.", valueName: "port"))
    var consolePort: Int?

    @Option(
        help: ArgumentHelp(
            "With --console: use the scenario in this directory instead of examples/company.", valueName: "directory"),
        completion: .directory)
    var company: String?

    func validate() throws {
        guard console || (open && consolePort == nil && company == nil) else {
            throw ValidationError("--no-open, --console-port and --company require --console")
        }
        guard [port, consolePort ?? 0].allSatisfy((0...65_535).contains) else {
            throw ValidationError("a port must be between 0 and 65535")
        }
    }

    func run() async throws {
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        if console {
            let visit = { (console: RunningConsole) in await self.visit(console, on: terminal) }
            return try await CompanyDemo(on: terminal).run(
                company: company, port: port, consolePort: consolePort ?? 0, visit: once ? nil : visit)
        }
        let isGood = try await Demo.run(
            port: port, environment: ConnectionOptions.environment, on: terminal, staysUp: !once,
            until: InterruptSignal.wait)
        if !isGood { throw CommandExit(code: .error, message: nil) }
    }

    private func visit(_ console: RunningConsole, on terminal: Terminal) async {
        await console.announce(on: terminal, opensBrowser: open)
        terminal.line("Press Ctrl-C to stop.")
        await InterruptSignal.wait()
    }
}
