import Glibc
import TLS
import Testing

@Suite("A process that has used TLS")
struct ProcessExitTests {
    @Test("can use it until its very end, as its other threads may")
    func afterExit() async {
        await #expect(processExitsWith: .success) {
            // Handlers run in reverse order, so this one comes after any that OpenSSL adds.
            atexit { _exit((try? TLSContext.client()) == nil ? 1 : 0) }
            _ = try TLSContext.client()
            exit(2)
        }
    }
}
