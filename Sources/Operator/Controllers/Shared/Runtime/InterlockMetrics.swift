import Metrics

/// The metrics of all controllers. Each directory declares its own in an extension.
public struct InterlockMetrics: Sendable {
    let factory: any MetricsFactory

    init(factory: any MetricsFactory = MetricsSystem.factory) {
        self.factory = factory
    }

    /// Adds one to a counter.
    func increment(_ name: String, label: String, value: String) {
        Counter(label: name, dimensions: [(label, value)], factory: factory).increment()
    }
}
