import ArgumentParser
import Evidence
import FoundationEssentials
import InterlockClient
import InterlockConsole
import InterlockReports

struct ConsoleCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "console",
        abstract: "Show and decide in the browser what waits, what it costs, and what runs.",
        discussion: """
            Serves a page for you alone, with the rights of your kubeconfig. An approval in it is the same as one by interlock \
            approve.

              interlock console
              interlock console --port 8099 --no-open
              interlock console --listen 0.0.0.0:8080 --url https://interlock.example.com

            The command writes a file that signs your browser in, once, and opens it. Ctrl-C ends the console. With --listen, it \
            runs behind a proxy that signs people in and forwards their Kubernetes tokens; it has no rights of its own.
            """)

    @Option(help: ArgumentHelp("Port on this machine. Default: a free one.", valueName: "port"))
    var port = 0

    @Flag(inversion: .prefixedNo, help: "Open the browser.")
    var open = true

    @Option(
        help: ArgumentHelp("Address for a proxy that signs people in. Needs --url.", valueName: "host:port"))
    var listen: String?

    @Option(help: ArgumentHelp("The address that browsers show, without a path.", valueName: "url"))
    var url: String?

    @Option(
        help: ArgumentHelp(
            "Folder with the controller's journal, for the history on all pages. Not with --listen.",
            valueName: "folder"),
        completion: .directory)
    var journal: String?

    @Option(
        help: ArgumentHelp("The name of the cluster on each page. Default: that of the context.", valueName: "name"))
    var clusterName: String?

    @OptionGroup var connection: ConnectionOptions

    func validate() throws {
        guard (listen == nil) == (url == nil) else { throw ValidationError("--listen and --url need each other") }
        guard listen == nil || journal == nil else {
            throw ValidationError(
                "--journal would show everybody what only readers of its folder may see; use it without --listen")
        }
    }

    func run() async throws {
        if let listen, let url {
            let (host, port) = try ListenAddress.read(listen, of: "--listen")
            let console = try await RunningConsole(
                behind: url, host: host, port: port, connection: try connection.clientConfiguration(),
                cluster: try clusterName ?? connection.contextName())
            Terminal.writeError("interlock: listens at \(console.address) for \(console.origin)")
            await InterruptSignal.wait()
            return await console.stop()
        }
        try await connection.withSession(serveHere)
    }

    private func serveHere(_ session: ClusterSession) async throws {
        let console = try await RunningConsole(
            for: session, port: port, journal: journal.map { try JournalFolder(reading: $0) },
            cluster: try clusterName ?? connection.contextName())
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        await console.announce(on: terminal, opensBrowser: open)
        await InterruptSignal.wait()
        await console.stop()
    }
}

extension RunningConsole {
    func announce(on terminal: Terminal, opensBrowser: Bool) async {
        terminal.line("The console is at \(origin)")
        guard let signInFile else { return }
        terminal.line("To sign in, open \(signInFile.url.absoluteString)")
        if opensBrowser { await signInFile.openBrowser(environment: ConnectionOptions.environment) }
    }
}
