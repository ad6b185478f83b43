import InterlockAPI

extension TargetKind {
    package static let service: TargetKind = TargetKind(group: "", name: "Service")
    static let claim: TargetKind = TargetKind(group: "", name: "PersistentVolumeClaim")
    static let deployment: TargetKind = TargetKind(group: "apps", name: "Deployment")
    package static let statefulSet: TargetKind = TargetKind(group: "apps", name: "StatefulSet")
    static let replicaSet: TargetKind = TargetKind(group: "apps", name: "ReplicaSet")
    static let daemonSet: TargetKind = TargetKind(group: "apps", name: "DaemonSet")
    package static let cronJob: TargetKind = TargetKind(group: "batch", name: "CronJob")
    static let ingress: TargetKind = TargetKind(group: "networking.k8s.io", name: "Ingress")
}

extension TargetKind {
    /// A DaemonSet cannot be stopped, and roles or cloud identities can already refer to the name of a new service account.
    package static let grantable: [TargetKind] =
        [
            .pod, .job, .cronJob, .deployment, .statefulSet, .service, .configMap, .secret, .claim,
            .horizontalPodAutoscaler,
        ] + ofOperators

    /// The workloads of operators that Interlock can stop.
    package static let ofOperators: [TargetKind] = [
        "JobSet.jobset.x-k8s.io", "RayJob.ray.io", "RayCluster.ray.io", "PyTorchJob.kubeflow.org",
        "MPIJob.kubeflow.org",
        "TrainJob.trainer.kubeflow.org", "LeaderWorkerSet.leaderworkerset.x-k8s.io", "Rollout.argoproj.io",
    ].compactMap(TargetKind.init(rawValue:))
}
