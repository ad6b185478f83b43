import ArgumentParser
import Evidence
import FoundationEssentials
import InterlockClient
import InterlockConsole
import InterlockReports

struct ConsoleCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "console",
        abstract: "Open the web console.",
        discussion: """
            Serves a private console that uses the permissions of your kubeconfig. Approving in the console is \
            equivalent to running interlock approve.

              interlock console
              interlock console --port 8099 --no-open
              interlock console --listen 0.0.0.0:8080 --url https://interlock.example.com

            The command writes a single-use sign-in file and opens it in your browser. Press Ctrl-C to stop the \
            console. With --listen, the console runs behind a proxy that authenticates users and forwards their \
            Kubernetes tokens, and has no permissions of its own.
            """)

    @Option(help: ArgumentHelp("Local port. Default: a free port.", valueName: "port"))
    var port = 0

    @Flag(inversion: .prefixedNo, help: "Open the browser.")
    var open = true

    @Option(
        help: ArgumentHelp(
            "Address to listen on behind an authenticating proxy. Requires --url.", valueName: "host:port"))
    var listen: String?

    @Option(help: ArgumentHelp("External URL of the console, without a path.", valueName: "url"))
    var url: String?

    @Option(
        help: ArgumentHelp(
            "Directory with the controller's journal, which adds history to all pages. Cannot be used with --listen.",
            valueName: "directory"),
        completion: .directory)
    var journal: String?

    @Option(
        help: ArgumentHelp("Cluster name to show on each page. Default: the name of the context.", valueName: "name"))
    var clusterName: String?

    @OptionGroup var connection: ConnectionOptions

    func validate() throws {
        guard (listen == nil) == (url == nil) else { throw ValidationError("--listen and --url must be used together") }
        guard listen == nil || journal == nil else {
            throw ValidationError(
                "--journal cannot be used with --listen, because every user of the console could then read the journal")
        }
    }

    func run() async throws {
        if let listen, let url {
            let (host, port) = try ListenAddress.read(listen, of: "--listen")
            let console = try await RunningConsole(
                behind: url, host: host, port: port, connection: try connection.clientConfiguration(),
                cluster: try clusterName ?? connection.contextName())
            Terminal.writeError("interlock: listening on \(console.address) for \(console.origin)")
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
