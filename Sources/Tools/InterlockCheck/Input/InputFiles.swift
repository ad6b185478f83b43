import FoundationEssentials
import InterlockClient

/// Reads files, folders with all subfolders, and standard input (`-`).
package struct InputFiles {
    /// The limit of one file. The output of kustomize for a large repository fits.
    static let maximumBytes = 16 << 20
    static let maximumFiles = 10_000
    static let maximumDepth = 64

    package private(set) var texts: [SourceText] = []
    /// Files in the folders that were not read.
    package private(set) var skipped: [SkippedFile] = []
    private var read: Set<String> = []
    private var folder = ""
    private let purpose: Purpose
    private var allowsEmptyFolders: Bool = false

    /// Selects files in a folder. A file that the user names can have any name.
    package enum Purpose: String {
        case manifests = ".yaml, .yml or .json"
        case policyTests = ".test.yaml or .test.yml"

        func wants(_ name: String) -> Bool {
            switch self {
            case .manifests:
                name == "Kustomization" || [".yaml", ".yml", ".json"].contains(where: name.lowercased().hasSuffix)
            case .policyTests: Self.isTest(name)
            }
        }

        /// Whether the file contains test cases for policies.
        static func isTest(_ name: String) -> Bool {
            [".test.yaml", ".test.yml"].contains(where: name.lowercased().hasSuffix)
        }
    }

    /// A file that was not read.
    package struct SkippedFile: Hashable {
        /// The folder that the user named.
        var folder: String
        var path: String
        var reason: String
    }

    package init(for purpose: Purpose) {
        self.purpose = purpose
    }

    /// Reads each file once, in the order of `paths` and then of the names.
    package init(reading paths: [String], for purpose: Purpose = .manifests, allowsEmptyFolders: Bool = false) throws {
        self.init(for: purpose)
        self.allowsEmptyFolders = allowsEmptyFolders
        for path in paths { try add(path) }
    }

    package static func texts(of paths: [String], for purpose: Purpose = .manifests) throws -> [SourceText] {
        try InputFiles(reading: paths, for: purpose).texts
    }

    /// Reads one text, of at most `limit` bytes.
    package static func text(of path: String, limit: Int = maximumBytes) throws -> SourceText {
        SourceText(name: UserFile.name(of: path), bytes: try UserFile.bytes(of: path, limit: limit))
    }

    package mutating func add(_ path: String) throws {
        var isFolder = false
        guard path != "-", FileManager.default.fileExists(atPath: path, isDirectory: &isFolder), isFolder
        else {
            guard read.insert(Self.identity(of: path)).inserted else { return }
            return texts.append(try Self.text(of: path))
        }
        let before = texts.count
        folder = path
        try addFolder(path, depth: 0)
        if texts.count == before, !allowsEmptyFolders, !hasRead(in: path) {
            throw ClientError(
                .invalid, "\(printable(path)): this directory contains no file that ends in \(purpose.rawValue)")
        }
    }

    private mutating func addFolder(_ path: String, depth: Int) throws {
        guard depth < Self.maximumDepth else {
            throw ClientError(
                .invalid, "\(printable(path)): directories are nested deeper than \(Self.maximumDepth) levels")
        }
        let names: [String]
        do {
            names = try FileManager.default.contentsOfDirectory(atPath: path).sorted()
        } catch {
            throw ClientError(.invalid, "\(printable(path)): this directory cannot be read; check its permissions")
        }
        for name in names {
            let inner = path.hasSuffix("/") ? path + name : "\(path)/\(name)"
            var isFolder = false
            let isThere = FileManager.default.fileExists(atPath: inner, isDirectory: &isFolder)
            if name.hasPrefix(".") {
                if isThere, !isFolder, purpose.wants(name) { skip(inner, "hidden files are ignored") }
            } else if isFolder {
                // A link to a parent folder would have no end.
                if Self.isLink(inner) {
                    skip(inner, "links to directories are not followed")
                } else {
                    try addFolder(inner, depth: depth + 1)
                }
            } else if purpose.wants(name) {
                try addFound(inner)
            } else {
                skip(inner, "only files that end in \(purpose.rawValue) are read")
            }
        }
    }

    private mutating func addFound(_ path: String) throws {
        guard read.insert(Self.identity(of: path)).inserted else { return }
        guard texts.count < Self.maximumFiles else {
            throw ClientError(
                .invalid,
                "\(printable(path)): there are more than \(Self.maximumFiles) files; specify fewer directories")
        }
        var text = try Self.text(of: path)
        text.isNamed = false
        // Test cases are often beside the policies. A manifest can have such a name, too.
        if purpose == .manifests, Purpose.isTest(path), !text.mayHoldObjects {
            read.remove(Self.identity(of: path))
            return
        }
        texts.append(text)
    }

    private mutating func skip(_ path: String, _ reason: String) {
        skipped.append(SkippedFile(folder: folder, path: path, reason: reason))
    }

    private func hasRead(in folder: String) -> Bool {
        let prefix = Self.identity(of: folder) + "/"
        return read.contains { $0.hasPrefix(prefix) }
    }

    private static func isLink(_ path: String) -> Bool {
        let attributes = try? FileManager.default.attributesOfItem(atPath: path)
        return attributes?[.type] as? FileAttributeType == .typeSymbolicLink
    }

    /// The same for all paths of one file.
    private static func identity(of path: String) -> String {
        path == "-" ? path : URL(filePath: path).standardizedFileURL.resolvingSymlinksInPath().path
    }
}

extension InputFiles.SkippedFile {
    private static let most = 20

    /// One note for each folder and reason, so that users notice policies that were not read.
    package static func notes(_ files: [InputFiles.SkippedFile]) -> [CheckFinding] {
        let groups = Dictionary(grouping: files) { [$0.folder, $0.reason] }
        return groups.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map { key, files in
            // Files that may be manifests with a wrong name come first.
            let names = files.filter(\.mayBeManifest).map(\.name) + files.filter { !$0.mayBeManifest }.map(\.name)
            let rest = names.count > most ? " and \(names.count - most) more" : ""
            return CheckFinding(
                level: .note, rule: "manifest/left-out",
                message: """
                    \(names.prefix(most).joined(separator: ", "))\(rest) \(names.count == 1 ? "is" : "are") not read: \(key[1])
                    """,
                place: SourcePlace(source: key[0]))
        }
    }

    private var name: String { String(path.dropFirst(folder.count).drop { $0 == "/" }) }

    private var mayBeManifest: Bool { [".yaml", ".yml", ".json"].contains(where: name.lowercased().contains) }
}
