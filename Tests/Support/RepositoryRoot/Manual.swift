import Foundation

/// What users of Interlock read. Tests look for a statement in all of it, so that pages can be split and moved.
public enum Manual {
    /// The README and the pages of `docs` and `examples`, without the records of decisions.
    public static func pages() throws -> [(path: String, text: String)] {
        var paths = ["README.md"]
        for folder in ["docs", "examples"] {
            let all = FileManager.default.enumerator(atPath: repositoryRoot.appending(path: folder).path)
            while let path = all?.nextObject() as? String {
                if path.hasSuffix(".md"), !path.hasPrefix("contributing/decisions") {
                    paths.append("\(folder)/\(path)")
                }
            }
        }
        return try paths.sorted().map { ($0, try text(of: $0)) }
    }

    /// The lines of all pages.
    public static func lines() throws -> [String] {
        try pages().flatMap { $0.text.components(separatedBy: "\n") }
    }

    /// The words of a list, such as the flags of other programs. `#` begins a comment.
    public static func words(in list: String) throws -> Set<String> {
        let lines = try text(of: list).components(separatedBy: "\n").map { $0.prefix { $0 != "#" } }
        return Set(lines.flatMap { $0.split(separator: " ") }.map(String.init))
    }

    private static func text(of path: String) throws -> String {
        try String(contentsOf: repositoryRoot.appending(path: path), encoding: .utf8)
    }
}
