import InterlockAPI
import JSON

/// Which dependents are a part of their owner. A CronJob also owns the Jobs of `kubectl create job --from`, which are a person's, or
/// an agent's with a verdict and an end of their own.
extension WorkloadID {
    /// False also for a dependent that a person keeps. The agent chooses the annotations that come from a template.
    package func includes(_ dependent: JSONValue) -> Bool {
        includes(named: EffectSearch.name(of: dependent))
            && !FieldWriter.all(of: dependent).isSetByPerson(["metadata", "annotations", InterlockKey.keep])
    }
}
