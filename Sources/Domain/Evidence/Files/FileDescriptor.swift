import Glibc

/// An open file. It is closed when the last reference ends.
final class FileDescriptor: Sendable {
    let number: Int32
    let path: String

    private init(_ number: Int32, _ path: String) {
        self.number = number
        self.path = path
    }

    deinit {
        // A child process that is starting has a copy of the descriptor, which would keep a lock.
        _ = flock(number, LOCK_UN)
        closeFile(number)
    }

    static func reading(_ path: String) throws(EvidenceError) -> FileDescriptor {
        try opened(path, O_RDONLY | O_CLOEXEC, "cannot be read")
    }

    /// Only its owner can read the new file. It is locked while it is open, which tells others that it may still grow.
    static func creating(_ path: String) throws(EvidenceError) -> FileDescriptor {
        let file = try opened(path, O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC, "cannot be created")
        // A volume without locks can still take a journal.
        _ = flock(file.number, LOCK_EX | LOCK_NB)
        return file
    }

    /// Whether the process that created the file still has it open.
    var isBeingWritten: Bool { flock(number, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK }

    /// In seconds since 1970.
    static func lastWrite(of path: String) throws(EvidenceError) -> Int64 {
        var information = stat()
        guard stat(path, &information) == 0 else { throw error(path, "cannot be read") }
        return Int64(information.st_mtim.tv_sec)
    }

    /// Succeeds if another process was faster.
    static func remove(_ path: String) throws(EvidenceError) {
        guard unlink(path) == 0 || errno == ENOENT else { throw error(path, "cannot be removed") }
    }

    /// Replaces a file whole, or not at all.
    static func replace(_ path: String, with bytes: [UInt8]) throws(EvidenceError) {
        let new = path + ".new"
        try opened(new, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, "cannot be written").append(bytes)
        guard rename(new, path) == 0 else { throw error(path, "cannot be written") }
    }

    static func exists(_ path: String) -> Bool { access(path, F_OK) == 0 }

    /// Nil if another process has the lock. It ends with the descriptor.
    static func locking(_ path: String) throws(EvidenceError) -> FileDescriptor? {
        let file = try opened(path, O_RDWR | O_CREAT | O_CLOEXEC, "cannot be created")
        return flock(file.number, LOCK_EX | LOCK_NB) == 0 ? file : nil
    }

    private static func opened(_ path: String, _ flags: Int32, _ problem: String) throws(EvidenceError)
        -> FileDescriptor
    {
        let number = open(path, flags, 0o600)
        guard number >= 0 else { throw error(path, problem) }
        return FileDescriptor(number, path)
    }

    /// Returns after the bytes are on the disk.
    func append(_ bytes: [UInt8]) throws(EvidenceError) {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { write(number, $0.baseAddress, $0.count) }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw Self.error(path, "cannot be written") }
            rest = rest.dropFirst(count)
        }
        guard fsync(number) == 0 else { throw Self.error(path, "cannot be written") }
    }

    /// Reads up to `count` bytes; none at the end of the file.
    func read(_ count: Int, into buffer: inout [UInt8]) throws(EvidenceError) -> Int {
        // Not initialized, because a small file would otherwise cost as much as `count` bytes.
        let chunk = UnsafeMutablePointer<UInt8>.allocate(capacity: count)
        defer { chunk.deallocate() }
        while true {
            let done = readFile(number, chunk, count)
            if done < 0, errno == EINTR { continue }
            guard done >= 0 else { throw Self.error(path, "cannot be read") }
            buffer.append(contentsOf: UnsafeBufferPointer(start: chunk, count: done))
            return done
        }
    }

    var size: Int {
        get throws(EvidenceError) {
            var information = stat()
            guard fstat(number, &information) == 0 else { throw Self.error(path, "cannot be read") }
            return Int(information.st_size)
        }
    }

    func seek(to offset: Int) throws(EvidenceError) {
        guard lseek(number, off_t(offset), SEEK_SET) >= 0 else { throw Self.error(path, "cannot be read") }
    }

    static func error(_ path: String, _ problem: String) -> EvidenceError {
        EvidenceError("\(path) \(problem): \(String(cString: strerror(errno)))")
    }
}

// `FileDescriptor` has methods with the names of these system calls.

private func closeFile(_ number: Int32) { _ = close(number) }

private func readFile(_ number: Int32, _ buffer: UnsafeMutableRawPointer?, _ count: Int) -> Int {
    read(number, buffer, count)
}
