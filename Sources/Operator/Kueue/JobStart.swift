import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore

/// What Kueue would do to start the Job of a workload, in the form in which the gate judges a write.
enum JobStart: Sendable, Hashable {
    case write(RequestedWrite)
    /// The start cannot be described now.
    case unknown(String)
    /// The workload is not that of a Job.
    case unsupported(String)

    /// - Parameters:
    ///   - job: nil if it does not exist.
    ///   - flavors: the ResourceFlavors in which the workload has quota.
    init(of workload: QueuedWorkload, job: JSONValue?, flavors: [JSONValue]) {
        guard let owner = workload.job else {
            self = .unsupported("a check without a pool can evaluate only the workloads of Jobs (batch/v1)")
            return
        }
        guard let job, job[path: "metadata", "uid"]?.stringValue == owner.uid, job[path: "spec", "suspend"] == true
        else {
            self = .unknown("Job \(owner.name) does not exist or is not suspended")
            return
        }
        var started = job
        started["spec"]?["suspend"] = false
        // Kueue may admit fewer pods than the Job asks for.
        if let count = workload.reducedCount { started["spec"]?["parallelism"] = .integer(Int64(count)) }
        // The labels of a flavor select the nodes, and so decide the price.
        for labels in flavors.compactMap({ $0[path: "spec", "nodeLabels"] }) where labels != [:] {
            started = started.merging(patch: ["spec": ["template": ["spec": ["nodeSelector": labels]]]])
        }
        self = .write(ObjectWrite(from: job, to: started).requested(named: "start"))
    }

    /// Reads the Job and its flavors.
    static func read(of workload: QueuedWorkload, _ kinds: KueueKinds, with client: APIClient) async throws(APIError)
        -> JobStart
    {
        guard let owner = workload.job else { return JobStart(of: workload, job: nil, flavors: []) }
        do throws(APIError) {
            let job = try await client.get(.job, namespace: workload.key.namespace, name: owner.name)
            var flavors: [JSONValue] = []
            for name in workload.flavors { flavors.append(try await client.get(kinds.resourceFlavor, name: name)) }
            return JobStart(of: workload, job: job, flavors: flavors)
        } catch {
            guard error.isNotFound || error.isForbidden else { throw error }
            return .unknown("Job \(owner.name) or one of its flavors cannot be read: \(error)")
        }
    }
}
