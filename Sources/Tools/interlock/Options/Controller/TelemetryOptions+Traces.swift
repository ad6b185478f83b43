import Controllers

extension TelemetryOptions {
    /// Where traces are sent, with the variables that all OpenTelemetry programs read; nil for nowhere.
    func traces() throws -> TraceSettings? {
        do throws(TraceSettings.Failure) {
            return try TraceSettings(environment: ConnectionOptions.environment, endpoint: otlpEndpoint)
        } catch {
            throw CommandExit.error("\(error)")
        }
    }
}
