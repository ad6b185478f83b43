import ArgumentParser
import InterlockAPI
import InterlockCheck
import InterlockClient
import InterlockPrices
import InterlockReports
import KubeCore
import KubeRuntime
import Machines

struct PricesImportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import",
        abstract: "Generate a PriceBook from built-in list prices, a cloud price list, a CSV file or OpenCost.",
        discussion: """
            Prints a PriceBook and changes nothing. Review it before you apply it, because prices determine what \
            Interlock admits.

              interlock prices import --built-in aws --region us-east-1 > prices.yaml
              interlock prices import --aws index.json > prices.yaml
              interlock prices import --csv prices.csv --currency USD > prices.yaml
              interlock prices import --opencost http://localhost:9003 --currency USD --name opencost > prices.yaml

            From a cloud price list, the command imports the Linux on-demand prices of instance types with \
            accelerators. If a file or region has an error, it reports the error, prints the other prices, and exits \
            with 1.

            The first line of a CSV file lists its columns: instanceType, gpuClass, gpus, gpuName, region, \
            capacityType, hourly, from and until. hourly is required. A row with instanceType sets the price of a \
            node, and a row with gpuClass sets the price of a GPU. A row with instanceType, gpuClass and gpus also \
            defines the GPUs of the instance type.

              instanceType,gpuClass,gpus,region,capacityType,hourly,from
              p5.48xlarge,nvidia-h100-80gb,8,us-east-1,OnDemand,55.04,2026-01-01

            From OpenCost, each instance type with GPUs gets the highest hourly cost of its nodes within --window.
            """)

    @Option(help: ArgumentHelp("Use the built-in list prices of aws, google or azure.", valueName: "cloud"))
    var builtIn: String?

    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp(
            "EC2's offer files as JSON or CSV, or output of aws pricing get-products.", valueName: "file"))
    var aws: [String] = []

    @Option(parsing: .upToNextOption, help: ArgumentHelp("Pages of Azure's Retail Prices API.", valueName: "file"))
    var azure: [String] = []

    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp("Pages of Compute Engine's SKUs from the Cloud Billing Catalog API.", valueName: "file"))
    var google: [String] = []

    @Option(help: ArgumentHelp("A CSV file with prices. Any file can be - for standard input.", valueName: "file"))
    var csv: String?

    @Option(help: ArgumentHelp("The URL of OpenCost, such as http://localhost:9003.", valueName: "url"))
    var opencost: String?

    @Option(help: ArgumentHelp("The period for --opencost: 7d, 24h or yesterday.", valueName: "window"))
    var window = "7d"

    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp("Regions to import from a cloud price list. Default: all.", valueName: "region"))
    var region: [String] = []

    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp(
            "Google N1 instance types with attached GPUs, such as n1-standard-8:nvidia-tesla-t4:1.", valueName: "node"))
    var attach: [String] = []

    @Option(
        help: ArgumentHelp(
            "The currency of the prices, such as USD. Cloud price lists specify their own.", valueName: "code"))
    var currency: String?

    @Option(
        help: ArgumentHelp("The date on which the file's prices were current, such as 2026-07-20.", valueName: "day"))
    var date: String?

    @Option(help: ArgumentHelp("The name of the PriceBook.", valueName: "name"))
    var name = "imported"

    private var files: [(cloud: Cloud, paths: [String])] {
        [(Cloud.aws, aws), (.azure, azure), (.google, google)].filter { !$0.1.isEmpty }
    }

    private var cloud: Cloud? { files.first?.cloud ?? builtIn.flatMap { $0 == "gcp" ? .google : Cloud(rawValue: $0) } }

    func validate() throws {
        guard [builtIn, csv, opencost].compactMap(\.self).count + files.count == 1 else {
            throw ValidationError(
                "specify exactly one source of prices: --csv, --opencost, --built-in, --aws, --azure or --google"
            )
        }
        if builtIn != nil, cloud == nil { throw ValidationError("--built-in must be aws, google or azure") }
        if cloud == nil, currency == nil {
            throw ValidationError("specify the currency of the prices, such as --currency USD")
        }
        if cloud == nil, !region.isEmpty { throw ValidationError("--region applies only to cloud price lists") }
        if cloud != .google, !attach.isEmpty { throw ValidationError("--attach applies only to Google's price list") }
        guard attach.allSatisfy({ ListPrices.N1Node(parsing: $0) != nil }) else {
            throw ValidationError(
                "--attach must be an N1 type, a GPU and a number, such as n1-standard-8:nvidia-tesla-t4:1")
        }
        if let date {
            guard builtIn == nil, opencost == nil else { throw ValidationError("--date applies only to files") }
            guard PriceSource.start(ofDay: date) != nil else {
                throw ValidationError("--date must be a date, such as 2026-07-20")
            }
        }
        if let currency, currency.utf8.count != 3 || !currency.utf8.allSatisfy({ (0x41...0x5A).contains($0) }) {
            throw ValidationError("--currency must be an ISO 4217 code, such as USD")
        }
        let isName = name.utf8.allSatisfy { byte in
            (0x61...0x7A).contains(byte) || (0x30...0x39).contains(byte) || byte == 0x2D || byte == 0x2E
        }
        guard isName, (1...253).contains(name.utf8.count), let first = name.first, let last = name.last,
            !"-.".contains(first), !"-.".contains(last)
        else {
            throw ValidationError("--name must be a valid object name, with only lowercase letters, digits, - and .")
        }
    }

    func run() async throws {
        let now = Timestamp.systemNow()
        var (book, errors) = try await read(at: now)
        // Each price of a cloud's list stands alone. In a user's table, a wrong line may have been meant to replace another.
        if errors.isEmpty || cloud != nil && book.hasPrices {
            book.notes += errors.map { "Incomplete: \($0)" }
            print(book.text, terminator: "")
            if cloud != nil { Terminal.writeError(book.summary(at: now)) }
            if let warning = book.origin?.ageWarning(at: now) { Terminal.writeError("warning: " + printable(warning)) }
        }
        guard !errors.isEmpty else { return }
        let most = 20
        let rest = errors.count > most ? ["and \(errors.count - most) more"] : []
        throw CommandExit.error((errors.prefix(most).map(\.description) + rest).joined(separator: "\ninterlock: "))
    }

    private func read(at now: Timestamp) async throws -> (PriceImport, [PriceImport.InputError]) {
        if let cloud { return read(cloud, at: now) }
        var result: (book: PriceImport, errors: [PriceImport.InputError])
        if let csv {
            let text = try InputFiles.text(of: csv)
            result = PriceImport.reading(csv: text, name: name, currency: currency ?? "")
            let file = UserFile.name(of: csv).split(separator: "/").last.map(String.init)
            result.book.origin = PriceSource(name: file ?? "a table", date: date)
        } else {
            let client = try OpenCostClient(address: opencost ?? "", window: window)
            let answer = try await client.assets(environment: ConnectionOptions.environment)
            result = PriceImport.reading(
                openCost: answer, from: "OpenCost at \(opencost ?? "")", name: name, currency: currency ?? "")
            result.book.origin = PriceSource(name: "OpenCost", date: PriceSource.day(of: now))
        }
        return result
    }

    private func read(_ cloud: Cloud, at now: Timestamp) -> (PriceImport, [PriceImport.InputError]) {
        let request = ListPrices.Request(
            name: name, regions: region.flatMap { $0.split(separator: ",").map(String.init) },
            attached: attach.compactMap(ListPrices.N1Node.init), currency: currency, day: date)
        guard let paths = files.first?.paths else {
            return ListPrices.builtIn.book(of: cloud, for: request, from: "built-in prices of \(cloud.title)")
        }
        let terminal = Terminal.standardError(environment: ConnectionOptions.environment)
        defer { terminal.clearProgress() }
        var list = CloudPriceList(of: cloud, at: now)
        for path in paths {
            list.read(path: path) { terminal.progress("\(printable(UserFile.name(of: path))): \($0 >> 20) MiB read") }
        }
        return list.book(of: request)
    }
}
