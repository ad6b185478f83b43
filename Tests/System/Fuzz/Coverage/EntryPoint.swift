import Foundation
import FuzzTargets

// This is not a target of the package. `Scripts/suites/fuzz --coverage` builds it, because libFuzzer contains the main
// function.

/// The target in `INTERLOCK_FUZZ_TARGET`.
private let target: any FuzzTarget = {
    let name = ProcessInfo.processInfo.environment["INTERLOCK_FUZZ_TARGET"] ?? ""
    guard let target = FuzzTargets.named(name) else { preconditionFailure("there is no target \(name)") }
    return target
}()

/// libFuzzer calls this function. The bytes are the choices of the input's generator.
@_cdecl("LLVMFuzzerTestOneInput")
public func testOneInput(_ start: UnsafePointer<UInt8>?, _ count: Int) -> CInt {
    let choices = Choices(bytes: UnsafeBufferPointer(start: start, count: count))
    do throws(BrokenProperty) {
        try target.run(choices)
    } catch {
        preconditionFailure("\(error) on \(target.describe(choices))")
    }
    return 0
}
