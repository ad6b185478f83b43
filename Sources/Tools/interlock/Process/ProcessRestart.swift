import Glibc

/// Replaces the process by a new run of the same command, so that a restart needs no supervisor and has no back-off.
enum ProcessRestart {
    /// Returns only if it fails, with the reason.
    ///
    /// - Parameter variable: of the environment. It is all that the new run knows of this one.
    static func run(setting variable: String, to value: String) -> String {
        setenv(variable, value, 1)
        guard let program = realpath("/proc/self/exe", nil) else { return String(cString: strerror(errno)) }
        defer { free(program) }
        fflush(nil)
        closeDescriptorsOnExec()
        // The new run would inherit the signals that this worker thread blocks and that the service group ignores.
        for number in [SIGTERM, SIGINT] { signal(number, SIG_DFL) }
        var none = sigset_t()
        sigemptyset(&none)
        pthread_sigmask(SIG_SETMASK, &none, nil)
        execv(program, CommandLine.unsafeArgv)
        return String(cString: strerror(errno))
    }

    private static func closeDescriptorsOnExec() {
        guard let directory = opendir("/proc/self/fd") else { return }
        defer { closedir(directory) }
        while let entry = readdir(directory) {
            let name = withUnsafeBytes(of: &entry.pointee.d_name) {
                String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self)
            }
            if let descriptor = Int32(name), descriptor > STDERR_FILENO { _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC) }
        }
    }
}
