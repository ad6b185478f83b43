import Glibc
import SystemPackage

/// The one way in which commands write to a path that the user names.
extension UserFile {
    /// As in Linux.
    private static let maximumLinks: Int = 40

    /// Whether writing to `path` writes to standard output. Messages must then go to standard error.
    package static func isStandardOutput(_ path: String) -> Bool {
        var (file, output) = (stat(), stat())
        return path == "-"
            || stat(path, &file) == 0 && fstat(STDOUT_FILENO, &output) == 0
                && (file.st_dev, file.st_ino) == (output.st_dev, output.st_ino)
    }

    /// Follows symbolic links, and replaces a regular file whole or not at all, with its mode and owner. Writes into
    /// pipes and devices, and takes `-` for standard output.
    package static func write(_ bytes: [UInt8], to path: String) throws {
        do {
            if isStandardOutput(path) {
                try FileDescriptor.standardOutput.writeAll(bytes)
                return
            }
            var status = stat()
            let exists: Bool = stat(path, &status) == 0
            guard exists || errno == ENOENT else { throw Errno(rawValue: errno) }
            if !exists || status.st_mode & S_IFMT == S_IFREG, let target = try target(of: path) {
                try replace(target, by: bytes, like: exists ? status : nil)
            } else {
                // The shell that opened a descriptor has already emptied its file, unless the user wants to append.
                let file = try FileDescriptor.open(path, .writeOnly, options: [.append, .closeOnExec])
                try file.closeAfter { _ = try file.writeAll(bytes) }
            }
        } catch {
            throw ClientError(.failed, "\(printable(path)) cannot be written: \(systemReason(of: error))")
        }
    }

    /// The end of a chain of symbolic links, which need not exist.
    ///
    /// - Returns: nil for an open descriptor such as `/dev/fd/3`, whose owner would not see a replaced file.
    private static func target(of path: String) throws -> String? {
        var path = FilePath(path)
        for _ in 0..<maximumLinks {
            var buffer = [CChar](repeating: 0, count: Int(PATH_MAX) + 1)
            let count: Int = readlink(path.string, &buffer, Int(PATH_MAX))
            guard count >= 0 else { return path.string }
            var (link, processes) = (stat(), stat())
            if lstat(path.string, &link) == 0, lstat("/proc/self", &processes) == 0, link.st_dev == processes.st_dev {
                return nil
            }
            path = path.removingLastComponent().pushing(FilePath(platformString: buffer))
        }
        throw Errno.tooManySymbolicLinkLevels
    }

    private static func replace(_ path: String, by bytes: [UInt8], like old: stat?) throws {
        let name: String = ".interlock-\(String(UInt64.random(in: .min ... .max), radix: 16))"
        let temporary: String = FilePath(path).removingLastComponent().appending(name).string
        // Nobody else may open the copy of a private file before it has that file's mode.
        let file = try FileDescriptor.open(
            temporary, .writeOnly, options: [.create, .exclusiveCreate, .closeOnExec],
            permissions: FilePermissions(rawValue: old == nil ? 0o666 : 0o600))
        do {
            try file.closeAfter {
                try file.writeAll(bytes)
                if let old { try copyAccess(of: old, to: file) }
                guard fsync(file.rawValue) == 0 || errno == EINVAL else { throw Errno(rawValue: errno) }
            }
            guard rename(temporary, path) == 0 else { throw Errno(rawValue: errno) }
        } catch {
            unlink(temporary)
            throw error
        }
    }

    private static func copyAccess(of old: stat, to file: FileDescriptor) throws {
        // Only root can give a file away. Other users keep the group if they belong to it.
        if fchown(file.rawValue, old.st_uid, old.st_gid) != 0 { _ = fchown(file.rawValue, .max, old.st_gid) }
        // File systems without modes, such as some network mounts, refuse the call.
        guard fchmod(file.rawValue, old.st_mode & 0o7777) == 0 || errno == EPERM || errno == ENOTSUP else {
            throw Errno(rawValue: errno)
        }
    }
}
