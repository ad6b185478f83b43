import KubeCore

/// Compares the workloads behind a direct write with their state before it. A new leader continues from this.
package struct WriteObservation: SchemaObject {
    package static let maximumWorkloads: Int = 20

    package enum Result: String, SchemaEnum {
        case observing = "Observing"
        case noRegression = "NoRegression"
        case regressed = "Regressed"
        /// Pods are not ready, but the workload is new, was failing before, or is still starting.
        case notReady = "NotReady"
        /// Someone else changed or deleted the workload.
        case superseded = "Superseded"
        case unknown = "Unknown"
    }

    /// A part of a pod template, which decides how long its pods may take to become ready.
    package enum Aspect: String, SchemaEnum {
        /// Any part except the time of a restart.
        case template = "Template"
        case restart = "Restart"
        /// The image, the command or the environment.
        case program = "Program"
        case changedProbe = "ChangedProbe"
        case newProbe = "NewProbe"
        /// The resources, or the selection of nodes.
        case placement = "Placement"
    }

    package var result: Result = .observing
    package var message: String?
    package var policies: [String] = []
    package var aspects: [Aspect] = []
    package var selector: [String: String] = [:]
    package var workloads: [ObservedWorkload] = []
    package var isMeasured: Bool?

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("result", \.result, "Outcome of the comparison."),
        .optional("message", \.message, "What Interlock saw, for people."),
        .collection("policies", \.policies, "Policies that matched the write.", .atomicItems),
        .collection("aspects", \.aspects, "Parts of the pod template that the write changed.", .atomicItems),
        .collection("selector", \.selector, "For a Service: its selector before the write."),
        .collection(
            "workloads", \.workloads, "Workloads that are being observed, as they were before the write.",
            .maximumItems(maximumWorkloads), .atomicItems),
        .optional("measured", \.isMeasured, "True once the pods from before the write have been read."),
    ]
}

/// A workload before a direct write.
package struct ObservedWorkload: SchemaObject {
    package var kind: TargetKind = .pod
    package var name: String = ""
    package var ready: Int = 0
    package var failing: Int = 0
    package var isRolledOut: Bool?
    package var startSeconds: Int?
    package var startedAt: Timestamp?
    package var readAt: Timestamp?
    package var template: String = ""

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("kind", \.kind, "Kind of the workload."),
        .required("name", \.name, "Name of the workload."),
        .required("ready", \.ready, "Pods that were ready."),
        .required("failing", \.failing, "Pods that were missing, not ready or restarting."),
        .optional("rolledOut", \.isRolledOut, "Whether all its pods were ready with the previous template."),
        .optional("startSeconds", \.startSeconds, "How long its pods had taken to become ready."),
        .optional("startedAt", \.startedAt, "When the latest of its ready pods had started."),
        .optional("readAt", \.readAt, "For a ConfigMap: when a pod that is ready started with the written values."),
        .required("template", \.template, "Digest of the pod spec after the write."),
    ]
}
