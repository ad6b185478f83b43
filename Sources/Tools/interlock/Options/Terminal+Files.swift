import InterlockClient
import InterlockReports

extension Terminal {
    /// For the messages of a command that writes to `path`. They must not end up in its data.
    static func beside(_ path: String, environment: [String: String]) -> Terminal {
        UserFile.isStandardOutput(path)
            ? .standardError(environment: environment) : .standardOutput(environment: environment)
    }
}
