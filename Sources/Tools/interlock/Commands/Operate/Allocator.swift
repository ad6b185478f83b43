#if canImport(Glibc)
    import Glibc
#endif

enum Allocator {
    /// By default, glibc keeps a heap for each thread, and stops returning large buffers to the system once it has seen some.
    /// A controller would then keep the memory of its first lists for good.
    static func limitRetainedMemory() {
        #if canImport(Glibc)
            // Swift's Glibc module does not include malloc.h.
            guard let symbol = dlsym(nil, "mallopt") else { return }
            let mallopt = unsafeBitCast(symbol, to: (@convention(c) (Int32, Int32) -> Int32).self)
            let (arenaMax, mmapThreshold): (Int32, Int32) = (-8, -3)
            _ = mallopt(arenaMax, 2)
            _ = mallopt(mmapThreshold, 128 << 10)
        #endif
    }
}
