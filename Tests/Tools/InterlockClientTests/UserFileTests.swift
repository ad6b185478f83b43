import Foundation
import JSON
import Testing

@testable import InterlockClient

@Suite("Files that users name")
struct UserFileTests {
    private static let new: [UInt8] = Array("new".utf8)

    private func withFolder(_ body: (String) throws -> Void) throws {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent(UUID().uuidString).path
        try FileManager.default.createDirectory(atPath: folder + "/volume", withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        try body(folder)
    }

    private func mode(_ path: String) -> mode_t {
        var status = stat()
        return lstat(path, &status) == 0 ? status.st_mode : 0
    }

    @Test("a chain of links stays, and its target is replaced or created", arguments: [true, false])
    func links(exists: Bool) throws {
        try withFolder { folder in
            if exists { try UserFile.write(Array("an older text".utf8), to: folder + "/volume/file") }
            try #require(symlink("file", folder + "/volume/latest") == 0)
            try #require(symlink(folder + "/volume/latest", folder + "/link") == 0)
            try UserFile.write(Self.new, to: folder + "/link")
            #expect(try UserFile.text(of: folder + "/volume/file") == "new")
            #expect(["/link", "/volume/latest"].allSatisfy { mode(folder + $0) & S_IFMT == S_IFLNK })
            #expect(try FileManager.default.contentsOfDirectory(atPath: folder + "/volume").count == 2)
        }
    }

    @Test("a file keeps its mode", arguments: [0o600, 0o755, 0o444] as [mode_t])
    func modes(bits: mode_t) throws {
        try withFolder { folder in
            try UserFile.write([], to: folder + "/file")
            try #require(chmod(folder + "/file", bits) == 0)
            try UserFile.write(Self.new, to: folder + "/file")
            #expect(mode(folder + "/file") == S_IFREG | bits)
        }
    }

    @Test("a pipe and an open descriptor get the bytes, and are not replaced", arguments: [true, false])
    func streams(isPipe: Bool) throws {
        try withFolder { folder in
            let path = folder + "/stream"
            if isPipe { try #require(mkfifo(path, 0o600) == 0) } else { try UserFile.write([], to: path) }
            let reader = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC)
            defer { close(reader) }
            try UserFile.write(Self.new, to: isPipe ? path : "/dev/fd/\(reader)")
            var buffer = [UInt8](repeating: 0, count: 3)
            #expect(read(reader, &buffer, 3) == 3 && buffer == Self.new)
            #expect(mode(path) & S_IFMT == (isPipe ? S_IFIFO : S_IFREG))
        }
    }

    @Test("a directory, a missing directory and a loop of links are errors")
    func errors() throws {
        try withFolder { folder in
            try #require(symlink("loop", folder + "/loop") == 0)
            for name in ["/volume", "/missing/file", "/loop"] {
                let error = #expect(throws: ClientError.self) { try UserFile.write(Self.new, to: folder + name) }
                #expect(error?.message.hasPrefix("\(folder)\(name) cannot be written: ") == true)
            }
        }
    }

    @Test(
        "a backup that cannot be read is refused with the cause",
        arguments: [
            ([0x1F, 0x8B, 8], "compressed by gzip"), (Array("apiVersion: v1\n".utf8), "YAML"), ([], "is empty"),
            (Array(#"{"items": ["#.utf8), "cut off"), ([UInt8](repeating: 0, count: 257) + "ustar".utf8, "tar archive"),
        ] as [([UInt8], String)])
    func unreadableBackup(bytes: [UInt8], cause: String) {
        let error = #expect(throws: ClientError.self) { try Backup.document(in: bytes, named: "b") }
        #expect(error?.message.contains(cause) == true, "\(error?.message ?? "")")
    }

    @Test("a backup can have a byte order mark, or be in UTF-16")
    func encodedBackup() throws {
        let text = Array("{\"items\": []}\r\n".utf8)
        for bytes in [[0xEF, 0xBB, 0xBF] + text, [0xFF, 0xFE] + text.flatMap { [$0, 0] }] as [[UInt8]] {
            #expect(try Backup.document(in: bytes, named: "b") == ["items": []])
        }
    }
}
