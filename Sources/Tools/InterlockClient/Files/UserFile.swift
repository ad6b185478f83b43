import FoundationEssentials
import KubeClient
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

    /// Keeps Windows line ends and a symbolic link, so that version control shows only the changed lines.
    package static func replaceText(of path: String, with text: String) throws {
        let file = URL(fileURLWithPath: path).resolvingSymlinksInPath().path
        let hasCarriageReturns = FileManager.default.contents(atPath: file)?.contains(UInt8(ascii: "\r")) == true
        try write(
            Array((hasCarriageReturns ? text.replacingScalars { $0 == "\n" ? "\r\n" : nil } : text).utf8), to: file)
    }

    /// Replaces the file whole, or not at all.
    package static func write(_ bytes: [UInt8], to path: String) throws {
        do {
            try Data(bytes).write(to: URL(fileURLWithPath: path), options: .atomic)
        } catch {
            throw ClientError(.failed, "\(printable(path)) cannot be written: \(systemReason(of: error))")
        }
    }
}
