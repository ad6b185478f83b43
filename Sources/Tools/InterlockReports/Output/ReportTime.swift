import KubeCore
import KubeRuntime

/// The clock for the running times of pods, which a status cannot store because they keep changing.
enum ReportTime {
    static var now: Timestamp { Timestamp.systemNow() }
}
