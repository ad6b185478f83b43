import ArgumentParser
import InterlockAPI
import InterlockCheck
import InterlockClient
import InterlockReports
import InterlockScan
import KubeCore
import KubeRuntime

/// Options of the commands that scan a cluster.
struct ScanOptions: ParsableArguments {
    @Option(
        name: .long, parsing: .upToNextOption,
        help: ArgumentHelp(
            "Files or directories with PriceBooks.",
            discussion: "Default: the cluster's PriceBooks, or the built-in list prices if it has none.",
            valueName: "path"))
    var book: [String] = []

    @Option(help: ArgumentHelp("The region of groups and nodes that do not specify one.", valueName: "name"))
    var region: String?

    func validate() throws {
        if region?.isEmpty == true { throw ValidationError("--region requires a name, such as us-east-1") }
    }

    /// Shows its progress on standard error.
    func scan(_ session: ClusterSession) async throws -> ClusterScan {
        let books = try books()
        var progress = ProgressLine(.standardError(environment: ConnectionOptions.environment))
        defer { progress.end() }
        return try await session.scan(books: books, region: region, at: .systemNow()) { progress.show($0) }
    }

    private func books() throws -> [PriceBook]? {
        guard !book.isEmpty else { return nil }
        let books = try ManifestSet(validIn: book).books
        guard !books.isEmpty else {
            throw CommandExit.error("there is no PriceBook in \(book.joined(separator: ", "))")
        }
        return books
    }
}

extension ManifestSet {
    /// The policies, prices and namespaces of these files and folders. It throws all their errors at once.
    init(validIn paths: [String]) throws {
        self.init(defaultNamespace: "default")
        add(try InputFiles.texts(of: paths), for: .policies)
        try requireValid()
    }

    func requireValid() throws {
        let errors = findings.filter { $0.level == .invalid }
        guard !errors.isEmpty else { return }
        throw CommandExit.error(
            errors.map { "\(printable($0.place.description)): \(printable($0.message))" }.joined(
                separator: "\ninterlock: "))
    }
}
