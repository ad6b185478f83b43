#if canImport(Glibc)
    import Glibc
#endif

enum OpenFiles {
    /// Some container runtimes start a process with a soft limit of 1,024, which the connections of the webhook alone can exceed.
    static func raiseLimit() {
        #if canImport(Glibc)
            var limit = rlimit()
            let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
            guard getrlimit(resource, &limit) == 0 else { return }
            limit.rlim_cur = max(limit.rlim_cur, min(limit.rlim_max, 16_384))
            _ = setrlimit(resource, &limit)
        #endif
    }
}
