/// The help texts of this module's metrics.
///
/// Here and in other modules, the comment above a text has the metric's type and labels, for the manual.
public enum MetricHelp {
    public static let texts: [String: String] = [
        // gauge: name, controller, priority
        "workqueue_depth": "Keys that are ready and not yet taken by a worker.",
        // counter: name, controller
        "workqueue_adds_total": "Keys that were added to the queue.",
        // counter: name, controller
        "workqueue_retries_total": "Keys that were added with a delay: after a failure, or to be requeued.",
        // histogram: name, controller
        "workqueue_queue_duration_seconds": "How long a key was ready before a worker took it.",
        // histogram: name, controller
        "workqueue_work_duration_seconds": "How long the work on a key took.",
        // gauge: name, controller
        "workqueue_unfinished_work_seconds":
            "How long the current work has taken in total. Grows steadily if workers hang.",
        // gauge: name, controller
        "workqueue_longest_running_processor_seconds": "How long the oldest current work has taken.",
        // counter: controller, result
        "controller_runtime_reconcile_total": "Reconciles by controller and result.",
        // counter: controller
        "controller_runtime_reconcile_errors_total": "Reconciles that failed.",
        // counter: controller
        "controller_runtime_terminal_reconcile_errors_total": "Reconciles that failed and are not retried.",
        // counter: controller
        "controller_runtime_reconcile_timeouts_total": "Reconciles that were cancelled because they took too long.",
        // histogram: controller
        "controller_runtime_reconcile_time_seconds": "How long a reconcile took.",
        // gauge: controller
        "controller_runtime_active_workers": "Workers that are reconciling now.",
        // gauge: controller
        "controller_runtime_max_concurrent_reconciles": "Workers that a controller has.",
        // counter: code, method, host
        "rest_client_requests_total": "Requests to the API server by status code, method and host.",
        // counter: host
        "rest_client_transport_retries_total":
            "Requests that were sent again because a connection failed or timed out, without watches.",
        // histogram: verb, host
        "rest_client_request_duration_seconds": "How long requests to the API server took, without watches.",
        // histogram: verb, host
        "rest_client_rate_limiter_duration_seconds": "How long requests waited for the client-side rate limit.",
        // gauge: name
        "leader_election_master_status": "1 in the process that holds this leader lock.",
        // counter: name
        "leader_election_slowpath_total": "Renewals that found the leader lock changed and had to read it.",
        // counter: result
        "event_recorder_events_total":
            "Events by result: created, counted, dropped_rate, dropped_queue_full or dropped_error.",
        // gauge: informer
        "interlock_informer_objects": "Objects in a cache.",
        // gauge: informer
        "interlock_informer_synced": "1 once a cache has completed its initial sync.",
        // gauge: informer
        "interlock_informer_last_contact_seconds": "How long ago the server last confirmed a cache.",
        // counter: informer
        "interlock_informer_relists_total": "Lists that filled or repaired a cache, including the first.",
        // counter: informer, reason
        "interlock_informer_watch_errors_total": "Watches that failed, by reason. Normal ends do not count.",
        // counter
        "interlock_log_lines_dropped_total": "Log lines that could not be written immediately.",
        // counter: metric
        "interlock_metric_series_overflowed_total":
            "Uses of series beyond the limit; they count in the series with the label value overflow.",
        // counter
        "process_cpu_seconds_total": "CPU time of this process, user and system.",
        // gauge
        "process_resident_memory_bytes": "Memory of this process that is in RAM.",
        // gauge
        "process_virtual_memory_bytes": "Address space of this process.",
        // gauge
        "process_open_fds": "Open file descriptors.",
        // gauge
        "process_max_fds": "File descriptors that this process may open.",
        // gauge
        "process_start_time_seconds": "When this process started, in seconds since 1970.",
    ]
}
