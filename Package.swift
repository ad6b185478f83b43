// swift-tools-version: 6.2
import PackageDescription

// The targets stand in the layers of docs/contributing/architecture.md, the lowest first. Each names exactly what it imports: a build finds
// an undeclared module only by chance. `make verify` checks both.

let settings: [SwiftSetting] = [
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("MemberImportVisibility"),
]

let log: Target.Dependency = .product(name: "Logging", package: "swift-log")
let metrics: Target.Dependency = .product(name: "Metrics", package: "swift-metrics")
let signals: Target.Dependency = .product(name: "UnixSignals", package: "swift-service-lifecycle")
let lifecycle: Target.Dependency = .product(name: "ServiceLifecycle", package: "swift-service-lifecycle")
let deque: Target.Dependency = .product(name: "DequeModule", package: "swift-collections")
let hashTree: Target.Dependency = .product(name: "HashTreeCollections", package: "swift-collections")
let heap: Target.Dependency = .product(name: "HeapModule", package: "swift-collections")
let nioCore: Target.Dependency = .product(name: "NIOCore", package: "swift-nio")
let nioPosix: Target.Dependency = .product(name: "NIOPosix", package: "swift-nio")
let nioHTTP1: Target.Dependency = .product(name: "NIOHTTP1", package: "swift-nio")
let nioSSL: Target.Dependency = .product(name: "NIOSSL", package: "swift-nio-ssl", condition: .when(traits: ["NIOSSL"]))
let arguments: Target.Dependency = .product(name: "ArgumentParser", package: "swift-argument-parser")
let subprocess: Target.Dependency = .product(name: "Subprocess", package: "swift-subprocess")
let system: Target.Dependency = .product(name: "SystemPackage", package: "swift-system")

/// A folder of `Sources` and of `Tests`. `System` has only tests: those of the whole product.
@MainActor
enum Layer: String {
    case base = "Base"
    case network = "Network"
    case kubernetes = "Kubernetes"
    case domain = "Domain"
    case `operator` = "Operator"
    case testing = "Testing"
    case tools = "Tools"
    case system = "System"

    func library(_ name: String, _ needs: [Target.Dependency] = []) -> Target {
        .target(name: name, dependencies: needs, path: "Sources/\(rawValue)/\(name)", swiftSettings: settings)
    }

    func systemLibrary(_ name: String, pkgConfig: String, apt: String, yum: String) -> Target {
        .systemLibrary(
            name: name, path: "Sources/\(rawValue)/\(name)", pkgConfig: pkgConfig,
            providers: [.apt([apt]), .yum([yum])])
    }

    func tests(_ name: String, _ needs: [Target.Dependency], exclude: [String] = []) -> Target {
        .testTarget(
            name: name, dependencies: needs, path: "Tests/\(rawValue)/\(name)", exclude: exclude,
            swiftSettings: settings
        )
    }
}

let package = Package(
    name: "interlock",
    products: [
        .executable(name: "interlock", targets: ["interlock"]),
        .executable(name: "interlock-bench", targets: ["interlock-bench"]),
        .library(name: "CEL", targets: ["CEL", "JSON"]),
        .library(name: "KubeRuntime", targets: ["KubeRuntime", "KubeClient", "KubeCore", "JSON"]),
        .library(name: "InterlockTestKit", targets: ["InterlockTestKit"]),
    ],
    // For test suites that give NIOSSL's certificates to a FaultProxy. Our own scripts leave it out: it is minutes of C.
    traits: [.default(enabledTraits: ["NIOSSL"]), "NIOSSL"],
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
        .package(url: "https://github.com/apple/swift-log", from: "1.16.2"),
        .package(url: "https://github.com/apple/swift-metrics", from: "2.13.0"),
        .package(url: "https://github.com/apple/swift-collections", from: "1.6.0"),
        .package(url: "https://github.com/apple/swift-nio", from: "2.101.2"),
        .package(url: "https://github.com/apple/swift-nio-ssl", from: "2.37.6"),
        .package(url: "https://github.com/apple/swift-system", from: "1.8.1"),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.13.0"),
        .package(url: "https://github.com/swiftlang/swift-subprocess", from: "1.0.2", traits: []),
    ],
    targets: [
        Layer.base.systemLibrary("COpenSSL", pkgConfig: "openssl", apt: "libssl-dev", yum: "openssl-devel"),
        Layer.base.systemLibrary("CYAML", pkgConfig: "yaml-0.1", apt: "libyaml-dev", yum: "libyaml-devel"),
        .target(name: "CDataFiles", path: "Sources/Base/CDataFiles", exclude: ["data"]),
        Layer.base.library("Programs", [subprocess, system]),
        Layer.base.library("Protobuf"),
        Layer.base.library("Text"),
        Layer.base.library("Cryptography", ["COpenSSL"]),
        Layer.base.library("HTML", ["Text"]),
        Layer.base.library("JSON", ["Text"]),
        Layer.base.library("TimeZones", ["Text"]),
        Layer.base.library("CEL", ["JSON", "Text", "TimeZones"]),
        Layer.base.library("SSHSignature", ["Cryptography", "Text"]),
        Layer.base.library("YAML", ["CYAML", "JSON", "Text"]),

        Layer.network.systemLibrary("CCurl", pkgConfig: "libcurl", apt: "libcurl4-openssl-dev", yum: "libcurl-devel"),
        Layer.network.systemLibrary("CZlib", pkgConfig: "zlib", apt: "zlib1g-dev", yum: "zlib-devel"),
        Layer.network.library("MCP", ["JSON", "Text"]),
        Layer.network.library("OpenTelemetry", ["JSON", "Protobuf", "Text"]),
        Layer.network.library("TLS", ["COpenSSL", nioCore]),
        Layer.network.library("HTTP", ["CCurl"]),
        Layer.network.library("HTTPServer", ["CZlib", "Text", "TLS", nioCore, nioHTTP1, nioPosix]),
        Layer.network.library("AWS", ["Cryptography", "HTTP", "JSON", "Text"]),
        Layer.network.library("ObjectStorage", ["AWS", "Cryptography", "HTTP", "Text"]),
        Layer.network.library("Prometheus", ["AWS", "HTTP", "JSON", "Text"]),

        Layer.kubernetes.library("KubeCore", ["JSON", "Text"]),
        Layer.kubernetes.library("KubeCEL", ["CEL", "JSON", "KubeCore"]),
        Layer.kubernetes.library("KubeClient", ["HTTP", "JSON", "KubeCore", "Programs", "Text", "YAML"]),
        Layer.kubernetes.library(
            "DevCluster",
            [
                "CDataFiles", "CEL", "Cryptography", "HTTP", "HTTPServer", "JSON", "KubeCEL", "KubeCore", "Protobuf",
                "Text",
                "YAML", deque, heap,
            ]),
        Layer.kubernetes.library(
            "KubeRuntime",
            ["HTTPServer", "JSON", "KubeClient", "KubeCore", "Text", deque, heap, lifecycle, log, metrics, signals]),

        Layer.domain.library("Evidence", ["Cryptography", "JSON", "KubeCore", "SSHSignature", "Text"]),
        Layer.domain.library("InterlockAPI", ["JSON", "KubeCore", "Text"]),
        Layer.domain.library("Findings", ["InterlockAPI", "JSON", "KubeCore", "Text"]),
        Layer.domain.library(
            "Gate",
            [
                "CDataFiles", "CEL", "Cryptography", "Findings", "InterlockAPI", "JSON", "KubeCEL", "KubeCore",
                "Machines",
                "SSHSignature", "Text", "TimeZones", "YAML", hashTree,
            ]),
        Layer.domain.library(
            "Planning", ["Findings", "Gate", "InterlockAPI", "JSON", "KubeCore", "Providers", "Text"]),
        Layer.domain.library("Summaries", ["Findings", "Gate", "InterlockAPI", "JSON", "KubeCore", "Text"]),
        Layer.domain.library(
            "Differences", ["Gate", "InterlockAPI", "JSON", "KubeCore", "Text", "YAML"]),
        Layer.domain.library(
            "Previews", ["Differences", "Gate", "InterlockAPI", "JSON", "KubeCore", "Summaries"]),
        Layer.domain.library("Machines", ["CDataFiles", "InterlockAPI", "JSON", "KubeCEL", "Text"]),
        Layer.domain.library("Terraform", ["InterlockAPI", "JSON", "Machines", "Text", "YAML"]),
        Layer.domain.library(
            "Providers", ["Cryptography", "Gate", "InterlockAPI", "JSON", "KubeCore", "Machines", "Text"]),

        .target(name: "CManifests", path: "Sources/Operator/CManifests"),
        Layer.operator.library(
            "ClusterAccess", ["Gate", "InterlockAPI", "JSON", "KubeClient", "KubeCore", "Providers"]),
        Layer.operator.library(
            "Controllers",
            [
                "AWS", "ClusterAccess", "Cryptography", "Evidence", "Findings", "Gate", "HTTP", "HTTPServer",
                "InterlockAPI", "JSON", "KubeClient", "KubeCore", "KubeRuntime", "ObjectStorage", "OpenTelemetry",
                "Planning", "Previews", "Prometheus", "Providers", "SSHSignature", "Summaries", "Text", "YAML",
                lifecycle, log, metrics,
            ]),
        Layer.operator.library(
            "Kueue",
            [
                "Cryptography", "Gate", "InterlockAPI", "JSON", "KubeClient", "KubeCore", "KubeRuntime", "Text",
                lifecycle, log,
            ]),

        Layer.testing.library(
            "Simulations",
            [
                "CDataFiles", "Controllers", "Cryptography", "JSON", "KubeCore", "KubeRuntime", "Providers", "Text",
                "YAML",
            ]),
        Layer.testing.library(
            "InterlockTestKit",
            [
                "Controllers", "DevCluster", "HTTP", "InterlockAPI", "JSON", "KubeClient", "KubeCore", "KubeRuntime",
                "Programs", "Providers", "Simulations", "TLS", log, nioCore, nioHTTP1, nioPosix, nioSSL,
            ]),

        Layer.tools.library(
            "InterlockClient",
            [
                "ClusterAccess", "CManifests", "Cryptography", "Differences", "Evidence", "Gate", "HTTP", "HTTPServer",
                "InterlockAPI", "JSON", "KubeCEL", "KubeClient", "KubeCore", "KubeRuntime", "OpenTelemetry", "Programs",
                "Providers", "SSHSignature", "Summaries", "Text", "YAML", system,
            ]),
        Layer.tools.library(
            "InterlockReports",
            [
                "Cryptography", "Differences", "Findings", "Gate", "HTML", "InterlockAPI", "InterlockClient", "JSON",
                "KubeCore",
                "KubeRuntime", "Previews", "Summaries", "Text", "YAML",
            ]),
        Layer.tools.library(
            "InterlockCheck",
            [
                "DevCluster", "Differences", "Evidence", "Findings", "Gate", "InterlockAPI", "InterlockClient",
                "InterlockReports", "JSON", "KubeCEL", "KubeCore", "Machines", "Planning", "Previews", "Summaries",
                "Terraform", "Text", "YAML",
            ]),
        Layer.tools.library(
            "InterlockPlan",
            [
                "Controllers", "Gate", "InterlockAPI", "InterlockCheck", "InterlockClient", "JSON", "KubeCore",
                "Planning", "Previews",
            ]),
        .target(
            name: "CConsoleFiles", path: "Sources/Tools/CConsoleFiles", exclude: ["console.js", "icon.svg", "style"]),
        Layer.tools.library(
            "InterlockConsole",
            [
                "CConsoleFiles", "Cryptography", "Differences", "Evidence", "Gate", "HTML", "HTTPServer",
                "InterlockAPI", "InterlockClient", "InterlockReports", "JSON", "KubeClient", "KubeCore", "KubeRuntime",
                "Programs", "Providers", "Summaries", "Text", "YAML",
            ]),
        Layer.tools.library(
            "InterlockDemo",
            [
                "Controllers", "Cryptography", "DevCluster", "Evidence", "HTTP", "HTTPServer", "InterlockAPI",
                "InterlockClient", "InterlockConsole", "InterlockReports", "JSON", "KubeClient", "KubeCore",
                "KubeRuntime", "Programs", "Providers", "Simulations", "SSHSignature", "YAML", log, metrics,
            ]),
        Layer.tools.library(
            "InterlockAgentTools",
            [
                "ClusterAccess", "Controllers", "Cryptography", "DevCluster", "Differences", "Gate", "HTTP",
                "HTTPServer", "InterlockAPI", "InterlockCheck", "InterlockClient", "InterlockPlan", "InterlockReports",
                "JSON", "KubeCEL", "KubeClient", "KubeCore", "KubeRuntime", "MCP", "Planning", "Previews", "Summaries",
                "Text", system,
            ]),
        Layer.tools.library(
            "InterlockPrices",
            [
                "CDataFiles", "DevCluster", "Gate", "HTTP", "InterlockAPI", "InterlockCheck", "InterlockClient",
                "InterlockReports", "JSON", "KubeCEL", "KubeCore", "Machines", "Text", "YAML", system,
            ]),
        Layer.tools.library(
            "InterlockScan",
            [
                "CDataFiles", "DevCluster", "Gate", "HTML", "InterlockAPI", "InterlockCheck", "InterlockClient",
                "InterlockPrices", "InterlockReports", "JSON", "KubeClient", "KubeCore", "Machines", "Providers",
                "Text", "YAML",
            ]),
        .executableTarget(
            name: "interlock",
            dependencies: [
                "AWS", "Controllers", "DevCluster", "Differences", "Evidence", "Gate", "HTTP", "HTTPServer",
                "InterlockAgentTools", "InterlockAPI", "InterlockCheck", "InterlockClient", "InterlockConsole",
                "InterlockDemo", "InterlockPlan", "InterlockPrices", "InterlockReports", "InterlockScan", "JSON",
                "KubeCEL", "KubeClient", "KubeCore", "KubeRuntime", "Kueue", "Machines", "ObjectStorage", "Planning",
                "SSHSignature", "Summaries", "Text", "YAML", arguments, lifecycle, log, metrics,
            ], path: "Sources/Tools/interlock", swiftSettings: settings),

        .executableTarget(
            name: "interlock-bench",
            dependencies: [
                "CEL", "Controllers", "Cryptography", "DevCluster", "Evidence", "Gate", "HTTP", "HTTPServer",
                "InterlockAPI", "InterlockTestKit", "JSON", "KubeClient", "KubeCore", "KubeRuntime", "Programs",
                "Providers", "SSHSignature",
                arguments, log,
            ], path: "Benchmarks", exclude: ["Twin", "leases.py", "releases.py", "record.py", "writes.py"],
            swiftSettings: settings),
        .executableTarget(
            name: "bench-twin", dependencies: ["InterlockAPI", "JSON", "KubeClient", "KubeCore", "KubeRuntime", log],
            path: "Benchmarks/Twin", swiftSettings: settings),
        .target(
            name: "FuzzTargets", dependencies: ["CEL", "JSON", "KubeCEL", "SSHSignature", "YAML"],
            path: "Tests/System/Fuzz/Targets", swiftSettings: settings),
        .executableTarget(
            name: "interlock-fuzz", dependencies: ["FuzzTargets", arguments], path: "Tests/System/Fuzz/Command",
            swiftSettings: settings),
        .target(
            name: "ProgramRuns", dependencies: ["Programs"], path: "Tests/Support/ProgramRuns", swiftSettings: settings),
        .target(name: "RepositoryRoot", path: "Tests/Support/RepositoryRoot", swiftSettings: settings),
        .target(name: "Seeds", dependencies: ["JSON"], path: "Tests/Support/Seeds", swiftSettings: settings),
        // A test target, because it uses what only tests may see.
        .testTarget(
            name: "ToolFixtures",
            dependencies: [
                "InterlockAPI", "InterlockCheck", "InterlockClient", "InterlockReports", "InterlockTestKit", "JSON",
                "KubeCore",
            ], path: "Tests/Support/ToolFixtures", swiftSettings: settings),

        Layer.base.tests("CELTests", ["CEL", "JSON", "RepositoryRoot"]),
        Layer.base.tests("CryptographyTests", ["Cryptography"]),
        Layer.base.tests("HTMLTests", ["HTML"]),
        Layer.base.tests("JSONTests", ["JSON", "Seeds"]),
        Layer.base.tests("ProgramsTests", ["Programs"]),
        Layer.base.tests(
            "SSHSignatureTests", ["Cryptography", "Programs", "Seeds", "SSHSignature"], exclude: ["Fixtures"]),
        Layer.base.tests("TextTests", ["Text"]),
        Layer.base.tests("YAMLTests", ["JSON", "Seeds", "YAML"]),
        Layer.network.tests("AWSTests", ["AWS", "HTTP", "HTTPServer"]),
        Layer.network.tests("HTTPServerTests", ["HTTPServer", "TLS", nioCore, nioPosix]),
        Layer.network.tests("HTTPTests", ["HTTP", "HTTPServer", "Programs", nioCore, nioPosix]),
        Layer.network.tests("MCPTests", ["JSON", "MCP"]),
        Layer.network.tests("ObjectStorageTests", ["AWS", "HTTP", "HTTPServer", "ObjectStorage"]),
        Layer.network.tests("OpenTelemetryTests", ["JSON", "OpenTelemetry", "Seeds"], exclude: ["Fixtures"]),
        Layer.network.tests("PrometheusTests", ["AWS", "HTTP", "HTTPServer", "Prometheus"]),
        Layer.kubernetes.tests(
            "DevClusterTests",
            [
                "CEL", "DevCluster", "HTTP", "HTTPServer", "JSON", "KubeCEL", "KubeCore", "Programs", "RepositoryRoot",
                "Seeds", "Text", "YAML",
            ]),
        Layer.kubernetes.tests("KubeCELTests", ["CEL", "JSON", "KubeCEL"]),
        Layer.kubernetes.tests(
            "KubeClientTests", ["HTTP", "HTTPServer", "JSON", "KubeClient", "KubeCore", "ProgramRuns", "Text"]),
        Layer.kubernetes.tests("KubeCoreTests", ["JSON", "KubeCore", "Seeds"]),
        Layer.kubernetes.tests(
            "KubeRuntimeTests",
            ["HTTPServer", "JSON", "KubeClient", "KubeCore", "KubeRuntime", "Seeds", lifecycle, log, metrics]),
        Layer.domain.tests(
            "DifferencesTests", ["Differences", "Gate", "InterlockAPI", "JSON", "KubeCore", "Seeds", "Text", "YAML"]),
        Layer.domain.tests(
            "EvidenceTests",
            ["Cryptography", "Evidence", "JSON", "KubeCore", "Programs", "RepositoryRoot", "Seeds", "SSHSignature"]),
        Layer.domain.tests(
            "GateTests",
            [
                "Cryptography", "Gate", "InterlockAPI", "JSON", "KubeCore", "RepositoryRoot", "Seeds",
                "SSHSignature",
                "Text", "TimeZones", "YAML",
            ], exclude: ["Workloads/Kinds"]),
        Layer.domain.tests(
            "InterlockAPITests", ["InterlockAPI", "JSON", "KubeCore", "RepositoryRoot", "Seeds", "YAML"]),
        Layer.domain.tests("SummariesTests", ["Gate", "InterlockAPI", "JSON", "KubeCore", "Summaries", "YAML"]),
        Layer.domain.tests(
            "FindingsTests", ["Findings", "InterlockAPI", "JSON", "KubeCore", "RepositoryRoot"],
            exclude: ["sentences.txt"]),
        Layer.domain.tests(
            "MachinesTests", ["InterlockAPI", "JSON", "Machines", "ProgramRuns", "RepositoryRoot", "Seeds"]),
        Layer.domain.tests(
            "ProvidersTests", ["Gate", "InterlockAPI", "JSON", "KubeCore", "Providers", "RepositoryRoot", "Seeds"]),
        Layer.domain.tests(
            "TerraformTests", ["InterlockAPI", "JSON", "Machines", "Seeds", "Terraform"],
            exclude: ["Fixtures"]),
        Layer.operator.tests(
            "ControllersTests",
            [
                "Controllers", "Cryptography", "DevCluster", "Evidence", "Gate", "HTTP", "HTTPServer", "InterlockAPI",
                "InterlockTestKit", "JSON", "KubeClient", "KubeCore", "KubeRuntime", "ObjectStorage", "OpenTelemetry",
                "Planning", "Previews", "Prometheus", "Providers", "RepositoryRoot", "Seeds", "Simulations",
                "SSHSignature", "Summaries", "Text", "YAML", lifecycle, log, metrics,
            ], exclude: ["Released/Fixtures"]),
        Layer.operator.tests("KueueTests", ["Findings", "Gate", "InterlockAPI", "JSON", "KubeCore", "Kueue", "Seeds"]),
        Layer.testing.tests(
            "InterlockTestKitTests", ["Controllers", "HTTP", "InterlockAPI", "InterlockTestKit", "JSON", "KubeCore"]),
        Layer.tools.tests(
            "CommandLineTests",
            [
                "Controllers", "Cryptography", "DevCluster", "Differences", "Evidence", "Gate", "interlock",
                "InterlockAPI",
                "HTTP", "InterlockCheck", "InterlockClient", "InterlockDemo", "InterlockReports", "InterlockTestKit",
                "JSON", "KubeClient", "KubeCore", "KubeRuntime", "ProgramRuns", "Programs", "Providers",
                "RepositoryRoot", "Seeds",
                "SSHSignature", "Text",
                "ToolFixtures", "YAML", arguments,
            ]),
        Layer.tools.tests(
            "InterlockAgentToolsTests",
            [
                "Gate", "HTTP", "HTTPServer", "InterlockAgentTools", "InterlockAPI", "InterlockCheck",
                "InterlockClient",
                "InterlockTestKit", "JSON", "KubeCore", "MCP",
            ]),
        Layer.tools.tests(
            "InterlockCheckTests",
            [
                "Controllers", "DevCluster", "Gate", "InterlockAPI", "InterlockCheck", "InterlockClient",
                "InterlockPlan", "InterlockReports", "InterlockTestKit", "JSON", "KubeClient", "KubeCore",
                "KubeRuntime", "Previews", "RepositoryRoot", "Seeds", "Summaries", "ToolFixtures", "YAML",
            ]),
        Layer.tools.tests(
            "InterlockClientTests",
            [
                "ClusterAccess", "Cryptography", "DevCluster", "Gate", "InterlockAPI", "InterlockClient",
                "InterlockReports", "InterlockTestKit", "JSON", "KubeClient", "KubeCore", "Providers", "Summaries",
                "Text", "ToolFixtures",
            ]),
        Layer.tools.tests(
            "InterlockConsoleTests",
            [
                "Controllers", "Evidence", "Gate", "JSON", "Providers", "YAML", "Differences", "HTML", "HTTPServer",
                "InterlockAPI", "InterlockClient", "InterlockConsole",
                "InterlockTestKit",
                "KubeClient", "KubeCore",
            ]),
        Layer.tools.tests(
            "InterlockPricesTests",
            [
                "Gate", "InterlockAPI", "InterlockCheck", "InterlockClient", "InterlockPrices", "InterlockReports",
                "JSON",
                "KubeCore", "Machines", "RepositoryRoot", "YAML",
            ]),
        Layer.tools.tests(
            "InterlockReportsTests",
            [
                "Controllers", "DevCluster", "Differences", "Gate", "InterlockAPI", "InterlockClient",
                "InterlockReports", "InterlockTestKit", "JSON", "KubeClient", "KubeCore", "KubeRuntime", "Previews",
                "ToolFixtures",
            ]),
        Layer.tools.tests(
            "InterlockScanTests",
            [
                "Controllers", "DevCluster", "Gate", "InterlockAPI", "InterlockCheck", "InterlockClient",
                "InterlockReports", "InterlockScan", "InterlockTestKit", "JSON", "KubeClient", "KubeCore",
                "KubeRuntime", "Machines", "Planning", "Providers", "Simulations", "YAML",
            ]),
        Layer.system.tests(
            "IntegrationTests",
            [
                "ClusterAccess", "Controllers", "ControllersTests", "DevCluster", "Gate", "HTTPServer", "InterlockAPI",
                "InterlockCheck", "InterlockClient", "InterlockConsole", "InterlockReports", "InterlockTestKit", "JSON",
                "KubeClient", "KubeCore", "Previews", "Providers", "ToolFixtures",
            ]),
        Layer.system.tests(
            "Contract",
            [
                "CEL", "Controllers", "Cryptography", "DevCluster", "Gate", "HTTPServer", "InterlockAgentTools",
                "InterlockAPI", "InterlockClient", "InterlockConsole", "InterlockDemo", "InterlockTestKit", "JSON",
                "KubeClient",
                "KubeCore", "KubeRuntime", "Kueue", "MCP", "ProgramRuns", "Programs", "Providers", "RepositoryRoot",
                "Seeds", "YAML",
                log,
            ]),
        Layer.system.tests(
            "Faults",
            [
                "Controllers", "DevCluster", "Gate", "HTTP", "HTTPServer", "InterlockAPI", "InterlockTestKit", "JSON",
                "KubeClient", "KubeCore", "KubeRuntime", "Providers", log,
            ]),
        Layer.system.tests(
            "GitOpsTests", ["CEL", "Controllers", "InterlockAPI", "JSON", "KubeCore", "RepositoryRoot", "YAML"]),
        .testTarget(
            name: "FuzzTests", dependencies: ["FuzzTargets"], path: "Tests/System/Fuzz/Tests", swiftSettings: settings),
    ],
    swiftLanguageModes: [.v6]
)

// SwiftPM links all test targets into one program, so the only way to build fewer is to declare fewer. Scripts/test names them.
if let names = Context.environment["INTERLOCK_TEST_TARGETS"]?.split(separator: ",").map(String.init), !names.isEmpty {
    let needed = package.targets.filter { names.contains($0.name) }.flatMap(\.dependencies).compactMap { dependency in
        if case .byNameItem(let name, _) = dependency { name } else { nil }
    }
    package.targets.removeAll { $0.isTest && !names.contains($0.name) && !needed.contains($0.name) }
}

// The development build, which all of `make build`, `make demo` and `make test` share, compiles each module in one of three ways.
// docs/contributing/decisions/0028 gives the reasons.
if Context.environment["INTERLOCK_DEVELOPMENT_BUILD"] != nil {
    // These are large and change often, so an edit recompiles only the files that it affects.
    let incremental: Set<String> = ["Controllers", "ControllersTests", "Gate", "GateTests"]
    // These rarely change, and the tests spend most of their time in them.
    let optimized: Set<String> = [
        "CEL", "Cryptography", "DevCluster", "FuzzTargets", "HTTP", "HTTPServer", "JSON", "KubeCEL", "KubeClient",
        "KubeCore", "KubeRuntime", "Protobuf", "Seeds", "SSHSignature", "Text", "TimeZones", "YAML",
    ]
    // Compiling a module as a whole takes half the time of compiling each file. The threads keep one object for each file,
    // which SwiftPM expects.
    let wholeModule: [String] = [
        "-whole-module-optimization", "-disable-batch-mode", "-no-emit-module-separately-wmo", "-num-threads", "2",
    ]
    // Each batch of files repeats the work on the declarations of the whole module, so a few large ones are faster.
    let batches: [String] = ["-driver-batch-size-limit", "150"]
    for target in package.targets {
        var flags: [String] = incremental.contains(target.name) ? batches : wholeModule
        if optimized.contains(target.name) { flags.append("-O") }
        target.swiftSettings?.append(.unsafeFlags(flags, .when(configuration: .debug)))
        // They hold the optimized code to a smaller stack.
        if target.name == "CELTests" { target.swiftSettings?.append(.define("OPTIMIZED_CEL")) }
    }
}
