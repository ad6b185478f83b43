import InterlockAPI
import JSON

/// Which dependents are a part of their owner. A CronJob also owns the Jobs of `kubectl create job --from`, which are a person's, or
/// an agent's with a verdict and an end of their own.
extension WorkloadID {
    /// Kubernetes names a scheduled Job after its minute since 1970. Unlike an annotation, no later write can change that.
    func includes(named name: String) -> Bool {
        guard kind == .cronJob else { return true }
        guard let match = name.wholeMatch(of: /(.+)-([0-9]{8})/) else { return false }
        // A date such as 20270101 would be a minute of 2008.
        return match.1 == self.name && match.2 >= "26000000"
    }

    /// False also for a dependent that a person keeps. The agent chooses the annotations that come from a template.
    package func includes(_ dependent: JSONValue) -> Bool {
        includes(named: EffectSearch.name(of: dependent))
            && !FieldWriter.all(of: dependent).isSetByPerson(["metadata", "annotations", InterlockKey.keep])
    }
}
