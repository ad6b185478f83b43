import KubeClient
import SystemPackage
import Text

/// Files that the user names in an option.
package enum UserFile {
    /// In UTF-8 or UTF-16, with any line ends: editors and shells on Windows write keys like that.
    package static func text(of path: String) throws -> String {
        let bytes: [UInt8]
        do throws(ConfigurationError) {
            bytes = try LocalFile.read(path, limit: 1 << 20)
        } catch {
            throw ClientError(.invalid, "\(error)")
        }
        do throws(TextDecodingError) {
            return String(decoding: try TextDecoder.utf8(bytes), as: UTF8.self)
        } catch {
            throw ClientError(.invalid, "\(printable(path)): \(error)")
        }
    }

    /// What messages call a path to read.
    package static func name(of path: String) -> String { path == "-" ? standardInput : path }

    /// What `-` is called.
    package static let standardInput: String = "standard input"

    /// All bytes of a file, of a pipe, or of standard input for `-`. Throws if there are more than `limit`.
    package static func bytes(of path: String, limit: Int) throws -> [UInt8] {
        let name: String = printable(name(of: path))
        var bytes: [UInt8] = []
        func read(_ file: FileDescriptor) throws {
            var buffer = [UInt8](repeating: 0, count: 64 << 10)
            while bytes.count <= limit {
                let count: Int = try buffer.withUnsafeMutableBytes { try file.read(into: $0) }
                if count == 0 { break }
                bytes += buffer[..<count]
            }
        }
        do {
            if path == "-" {
                try read(.standardInput)
            } else {
                let file = try FileDescriptor.open(path, .readOnly, options: .closeOnExec)
                try file.closeAfter { try read(file) }
            }
        } catch {
            throw ClientError(.invalid, "\(name): cannot be read; check the path and its permissions")
        }
        guard bytes.count <= limit else {
            throw ClientError(.invalid, "\(name): is larger than the limit of \(limit >> 20) MiB")
        }
        return bytes
    }
}
