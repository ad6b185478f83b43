import ArgumentParser
import InterlockAPI
import InterlockCheck
import InterlockClient
import InterlockPrices
import InterlockReports
import JSON
import KubeCore
import KubeRuntime

struct PricesShowCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Show what a pool costs per hour, day and month, and which price applies.",
        discussion: """
              interlock prices                                  # all prices in the cluster
              interlock prices pool.yaml                        # the pools in a file
              interlock prices pool/shop/h100                   # a pool in the cluster, with its current spec
              interlock prices pool.yaml --book prices.yaml     # without a cluster

            Exit codes: 0 if all pools have a price, otherwise 1.
            """)

    @Argument(help: ArgumentHelp("A file with pools, or NAME, pool/NAME or pool/NAMESPACE/NAME.", valueName: "pool"))
    var pools: [String] = []

    @Option(
        name: .long, parsing: .upToNextOption,
        help: ArgumentHelp("Files or directories with PriceBooks to use instead of the cluster's.", valueName: "path"))
    var book: [String] = []

    @Option(
        help: ArgumentHelp(
            "Show the prices at this time, such as 2026-12-28T09:00:00Z. Default: now.", valueName: "time"))
    var at: TimeArgument?

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func run() async throws {
        let now = at?.time ?? .systemNow()
        let (files, references) = try ObjectAddress.sorting(pools, of: .pool)
        var set = ManifestSet(defaultNamespace: connection.namespace ?? "default")
        set.add(try InputFiles.texts(of: files), for: .subjects)
        set.add(try InputFiles.texts(of: book), for: .policies)
        try set.requireValid()
        var named = set.pools
        var books = set.books
        if !book.isEmpty, books.isEmpty {
            throw CommandExit.error("there is no PriceBook in \(book.joined(separator: ", "))")
        }
        if book.isEmpty || !references.isEmpty {
            try await connection.withSession { session in
                if book.isEmpty { books = try await session.all(PriceBook.self) }
                for address in references {
                    let found = try await session.locate(address)
                    let key = ObjectKey(namespace: found.session.namespace, name: address.name)
                    let pool = try GPUNodePool(json: try await session.named(GPUNodePool.kind, key))
                    named.append(("GPUNodePool \(key)", pool.spec))
                }
            }
        }
        if !files.isEmpty, named.isEmpty {
            throw CommandExit.error("there is no GPUNodePool in \(files.joined(separator: ", "))")
        }
        try show(named.map { PoolPrice($0.title, $0.spec, books: books, at: now) }, books, now)
    }

    private func show(_ prices: [PoolPrice], _ books: [PriceBook], _ now: Timestamp) throws {
        let terminal = output.terminal
        switch (output.output, prices.isEmpty) {
        case (.json, true), (.yaml, true): output.write(PriceList(books, at: now).json)
        case (.json, false), (.yaml, false): output.write(.array(prices.map(\.json)))
        case (.text, true): PriceList(books, at: now).lines.forEach { terminal.line($0) }
        case (.text, false): prices.flatMap { $0.lines(terminal) }.forEach { terminal.line($0) }
        }
        let isUnpriced = prices.contains { price in
            if case .failure = price.hourly { true } else { false }
        }
        if isUnpriced { throw CommandExit(code: .error, message: nil) }
    }
}

extension ManifestSet {
    fileprivate var pools: [(title: String, spec: GPUNodePoolSpec)] {
        subjects.compactMap { subject in
            guard case .pool(let pool) = subject.content else { return nil }
            return ("GPUNodePool \(subject.key)", pool.spec)
        }
    }
}
