import JSON

/// What Kubernetes and Interlock put into every Job. Only these values at these places count, whoever set them.
enum JobDefaults {
    private static let job: JSONObject = [
        "backoffLimit": 0, "completionMode": "NonIndexed", "completions": 1, "manualSelector": false, "parallelism": 1,
        "podReplacementPolicy": "TerminatingOrFailed", "suspend": false,
    ]
    private static let pod: JSONObject = [
        "dnsPolicy": "ClusterFirst", "restartPolicy": "Never", "schedulerName": "default-scheduler",
        "securityContext": [:], "terminationGracePeriodSeconds": 30,
    ]
    private static let container: JSONObject = [
        "imagePullPolicy": "IfNotPresent", "resources": [:], "terminationMessagePath": "/dev/termination-log",
        "terminationMessagePolicy": "FallbackToLogsOnError",
    ]
    private static let places: [[String]: JSONObject] = [
        []: job, ["template", "spec"]: pod, ["template", "spec", "containers"]: container,
        ["template", "spec", "initContainers"]: container,
    ]

    /// The spec of a new Job with its defaults marked, and last in their objects, where they fold together.
    static func marked(in spec: Comparison, at path: [String] = []) -> Comparison {
        guard path.count <= 3 else { return spec }
        var marked = spec
        switch spec.content {
        case .leaf, .note: break
        case .items(let items): marked.content = .items(items.map { Self.marked(in: $0, at: path) })
        case .members(var members):
            for (index, member) in members.enumerated() {
                members[index].value = Self.marked(in: member.value, at: path + [member.key])
                guard let usual = places[path]?[member.key], case .leaf(nil, let after) = member.value.content else {
                    continue
                }
                members[index].value.isDefault = after == Comparison.Value(json: usual)
            }
            marked.content = .members(members.filter { !$0.value.isDefault } + members.filter(\.value.isDefault))
        }
        return marked
    }
}
