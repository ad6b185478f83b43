import FoundationEssentials
import InterlockClient

/// The positions of resources in a Terraform configuration. Plans do not contain them.
///
/// Reads only the first lines of `resource`, `data` and `module` blocks.
struct TerraformSource: Sendable {
    /// The blocks of a folder by name.
    fileprivate struct Module: Sendable {
        var resources: [String: SourcePlace] = [:]
        var calls: [String: Call] = [:]
    }

    fileprivate struct Call: Sendable {
        let place: SourcePlace
        /// The folder of the called module; nil for a module from a registry.
        let folder: String?
    }

    private var modules: [String: Module] = [:]
    /// For excerpts.
    private(set) var texts: [SourceText] = []
    private let root: String

    static let maximumFiles = 2_000
    static let maximumBytes = 4 << 20

    /// Reads the root module, and all modules that it calls by a relative path.
    init(folder: String) throws {
        root = Self.normalized(folder)
        var waiting = [root]
        while let folder = waiting.popLast() {
            guard modules[folder] == nil else { continue }
            let module = try read(folder)
            modules[folder] = module
            waiting += module.calls.values.compactMap(\.folder)
        }
        guard modules[root]?.resources.isEmpty == false || modules[root]?.calls.isEmpty == false else {
            throw ClientError(
                .invalid,
                """
                \(printable(folder)): there is no resource in the .tf files; --source needs the directory of the \
                root module
                """
            )
        }
    }

    /// The position of a resource. For a module that was not read, the position of its call.
    func place(of address: String) -> SourcePlace? {
        var segments = Self.segments(of: address)[...]
        var folder = root
        while segments.first == "module", segments.count > 1 {
            guard let call = modules[folder]?.calls[segments[segments.startIndex + 1]] else { return nil }
            guard let inner = call.folder, modules[inner] != nil else { return call.place }
            segments = segments.dropFirst(2)
            folder = inner
        }
        return modules[folder]?.resources[segments.joined(separator: ".")]
    }

    /// Splits `module.a["x"].aws_instance.node[0] part` without the keys and the part.
    private static func segments(of address: String) -> [String] {
        var segments = [""]
        var depth = 0
        var isQuoted = false
        var isEscaped = false
        for character in address.unicodeScalars {
            if isQuoted {
                if !isEscaped, character == "\"" { isQuoted = false }
                isEscaped = !isEscaped && character == "\\"
                continue
            }
            switch character {
            case "[": depth += 1
            case "]": depth -= 1
            case "\"" where depth > 0: isQuoted = true
            case " " where depth == 0: return segments
            case "." where depth == 0: segments.append("")
            default: if depth == 0 { segments[segments.count - 1].unicodeScalars.append(character) }
            }
        }
        return segments
    }

    // MARK: Reading

    private mutating func read(_ folder: String) throws -> Module {
        var module = Module()
        let path = folder.isEmpty ? "." : folder
        let names: [String]
        do {
            names = try FileManager.default.contentsOfDirectory(atPath: path).sorted()
        } catch {
            // For a called module that is missing, findings have the position of the call.
            if folder != root { return module }
            throw ClientError(
                .invalid,
                """
                \(printable(path)): this directory cannot be read; --source needs the directory of the root \
                module
                """
            )
        }
        for name in names where name.hasSuffix(".tf") {
            guard texts.count < Self.maximumFiles else {
                throw ClientError(.invalid, "\(printable(path)): there are more than \(Self.maximumFiles) files")
            }
            let file = folder.isEmpty ? name : folder == "/" ? "/" + name : "\(folder)/\(name)"
            let text = try InputFiles.text(of: file, limit: Self.maximumBytes)
            texts.append(text)
            var scanner = ConfigurationScanner(text.bytes)
            for block in scanner.blocks() { module.add(block, from: text, in: folder) }
        }
        return module
    }

    /// Resolves `.` and `..`.
    static func normalized(_ path: String) -> String {
        var parts: [Substring] = []
        for part in path.split(separator: "/") where part != "." {
            if part == "..", let last = parts.last, last != ".." {
                parts.removeLast()
            } else if part != ".." || !path.hasPrefix("/") || !parts.isEmpty {
                parts.append(part)
            }
        }
        return (path.hasPrefix("/") ? "/" : "") + parts.joined(separator: "/")
    }
}

extension TerraformSource.Module {
    fileprivate mutating func add(_ block: ConfigurationScanner.Block, from text: SourceText, in folder: String) {
        let place = SourcePlace(source: text.name, line: block.line, column: block.column)
        switch (block.kind, block.labels.count) {
        case ("resource", 2): resources[block.labels.joined(separator: ".")] = place
        case ("data", 2): resources[(["data"] + block.labels).joined(separator: ".")] = place
        case ("module", 1):
            let isLocal = block.source.map { $0.hasPrefix("./") || $0.hasPrefix("../") } ?? false
            let inner =
                isLocal ? TerraformSource.normalized("\(folder.isEmpty ? "." : folder)/\(block.source ?? "")") : nil
            calls[block.labels[0]] = TerraformSource.Call(place: place, folder: inner)
        default: break
        }
    }
}
