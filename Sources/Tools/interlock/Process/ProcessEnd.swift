import Glibc

/// Ends the program without the exit handlers of libraries.
///
/// OpenSSL's frees what a thread that is just ending may free, too, and a command that had succeeded would then crash.
enum ProcessEnd {
    static func exit(_ status: Int32) -> Never {
        fflush(nil)
        _exit(status)
    }
}
