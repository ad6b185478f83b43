# For `promtool test rules`. Each test lists every alert that fires at any time in its 20 minutes.
rule_files: [../../../packaging/chart/alerts.yaml]
evaluation_interval: 1m
tests:
- name: a failover, a brief fault and the errors of other controllers fire nothing
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: leader_election_master_status{name="interlock-controller", job="interlock", instance="a"}
    values: 1x9 0x20
  - series: leader_election_master_status{name="interlock-controller", job="interlock", instance="b"}
    values: 0x10 1x19
  - series: interlock_stuck{reason="LimitNotLowered", job="interlock", instance="a"}
    values: 0x9 1 0x19
  - series: interlock_webhook_certificate_left_seconds{job="interlock", instance="a"}
    values: NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN
  - series: interlock_journal_volume_left_seconds{job="interlock", instance="a"}
    values: NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN
  - series: interlock_journal_last_gap_timestamp_seconds{job="interlock", instance="a"}
    values: 0x30
  - series: rest_client_requests_total{code="200", job="interlock", instance="a"}
    values: 0+60x30
  - series: rest_client_requests_total{code="429", job="other", instance="x"}
    values: 0+600x30
  - series: controller_runtime_reconcile_errors_total{controller="x", job="other", instance="x"}
    values: 0+5x30
  - series: leader_election_master_status{name="other", job="other", instance="x"}
    values: 0x30
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples: []
- name: a leader does not work
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: leader_election_master_status{name="interlock-controller", job="interlock", instance="a"}
    values: 1x30
  - series: interlock_stuck{reason="LeaderNotReconciling", job="interlock", instance="a"}
    values: 0x4 1x25
  - series: interlock_stuck{reason="TaskWithoutVerdict", job="interlock", instance="a"}
    values: 0x4 1x25
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockLeaderNotReconciling"}', value: 1}
    - {labels: '{alertname="InterlockTaskWithoutVerdict"}', value: 1}
- name: both replicas report a limit that does not fall
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: interlock_stuck{reason="LimitNotLowered", job="interlock", instance="a"}
    values: 0x4 1x25
  - series: interlock_stuck{reason="LimitNotLowered", job="interlock", instance="b"}
    values: 0x4 1x25
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockLimitNotLowered"}', value: 1}
- name: pools and approvals wait
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: interlock_stuck{reason="DeletionBlocked", job="interlock", instance="a"}
    values: 0x4 1x25
  - series: interlock_stuck{reason="PoolAboveAdmittedSize", job="interlock", instance="a"}
    values: 0x4 1x25
  - series: interlock_stuck{reason="PoolNotReady", job="interlock", instance="a"}
    values: 0x4 1x25
  - series: interlock_stuck{reason="ApprovalOverdue", job="interlock", instance="a"}
    values: 0x4 1x25
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockDeletionBlocked"}', value: 1}
    - {labels: '{alertname="InterlockPoolAboveAdmittedSize"}', value: 1}
    - {labels: '{alertname="InterlockPoolNotReady"}', value: 1}
    - {labels: '{alertname="InterlockApprovalOverdue"}', value: 1}
- name: the API server throttles, while another controller still leads
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: rest_client_requests_total{code="200", job="interlock", instance="a"}
    values: 0+60x30
  - series: rest_client_requests_total{code="429", job="interlock", instance="a"}
    values: 0+30x30
  - series: leader_election_master_status{name="interlock-controller", job="interlock", instance="a"}
    values: 1x4 0x25
  - series: leader_election_master_status{name="other", job="other", instance="x"}
    values: 1x30
  - series: controller_runtime_reconcile_errors_total{controller="gpunodepool", job="interlock", instance="a"}
    values: 0+2x30
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockAPIRequestsFailing"}', value: 1}
    - {labels: '{alertname="InterlockNoLeader"}', value: 1}
    - {labels: '{alertname="InterlockReconcileErrors"}', value: 1}
- name: a clock jumps forward
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: interlock_clock_seconds{job="interlock", instance="b"}
    values: 0+60x4 3900+60x25
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockClockWrong"}', value: 1}
- name: a clock jumps back
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: interlock_clock_seconds{job="interlock", instance="b"}
    values: 0+60x9 0+60x20
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockClockWrong"}', value: 1}
- name: all clocks jump back
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: interlock_stuck{reason="ClockSetBack", job="interlock", instance="a"}
    values: 0x4 1x25
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockClockWrong"}', value: 1}
- name: the certificate is lost
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: interlock_webhook_certificate_left_seconds{job="interlock", instance="a"}
    values: 0x30
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockCertificateLost"}', value: 1}
- name: the certificate expires in three days
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: interlock_webhook_certificate_left_seconds{job="interlock", instance="a"}
    values: 259200-60x30
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockCertificateExpiring"}', value: 1}
- name: the admission policies are deleted
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: interlock_admission_policies_in_force{job="interlock", instance="a"}
    values: 1x4 0x25
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockAdmissionPoliciesNotInForce"}', value: 1}
- name: storage fills
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: interlock_journal_volume_available_bytes{job="interlock", instance="a"}
    values: 19x30
  - series: interlock_journal_volume_capacity_bytes{job="interlock", instance="a"}
    values: 100x30
  - series: interlock_journal_waiting_acts{job="interlock", instance="a"}
    values: 0+3x30
  - series: interlock_informer_objects{informer="agenttasks", job="interlock", instance="a"}
    values: 41000x30
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockJournalVolumeFilling"}', value: 1}
    - {labels: '{alertname="InterlockJournalNotWritten"}', value: 1}
    - {labels: '{alertname="InterlockTooManyTasks"}', value: 1}
- name: no controller runs
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x4 stale
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockDown"}', value: 1}
- name: the webhooks fail
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: interlock_stuck{reason="WebhookMissing", job="interlock", instance="a"}
    values: 0x4 1x25
  - series: interlock_stuck{reason="WebhookUnreachable", job="interlock", instance="a"}
    values: 0x4 1x25
  - series: interlock_stuck{reason="WritesWithoutVerdict", job="interlock", instance="a"}
    values: 0x4 1x25
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockWebhookMissing"}', value: 1}
    - {labels: '{alertname="InterlockWebhookUnreachable"}', value: 1}
    - {labels: '{alertname="InterlockWritesWithoutVerdict"}', value: 1}
- name: a disruption budget holds the end of a lease
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: interlock_stuck{reason="EndOverdue", job="interlock", instance="a"}
    values: 0x4 1x25
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 5m
    exp_samples:
    - {labels: '{alertname="InterlockEndOverdue"}', value: 1}
- name: the controller loses the permission to list nodes
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: interlock_stuck{reason="KindUnreadable", job="interlock", instance="a"}
    values: 0x4 1x25
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockKindUnreadable"}', value: 1}
- name: a restore ends a halt, and people halt again at once
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: interlock_stuck{reason="HaltLost", job="interlock", instance="a"}
    values: 0x4 1 0x24
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockHaltLost"}', value: 1}
- name: a leader keeps losing its lock, but leads most of the time
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: leader_election_master_status{name="interlock-controller", job="interlock", instance="a"}
    values: 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockLeaderUnstable"}', value: 1}
- name: the journal fails while no audit event waits, and records a gap
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: interlock_stuck{reason="JournalNotWritten", job="interlock", instance="a"}
    values: 0x4 1x25
  - series: interlock_journal_last_gap_timestamp_seconds{job="interlock", instance="a"}
    values: 0x17 1080x12
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockJournalNotWritten"}', value: 1}
    - {labels: '{alertname="InterlockJournalGap"}', value: 1}
- name: an almost empty volume will be full in ten days
  interval: 1m
  input_series:
  - series: interlock_clock_seconds{job="interlock", instance="a"}
    values: 0+60x30
  - series: interlock_journal_volume_available_bytes{job="interlock", instance="a"}
    values: 90x30
  - series: interlock_journal_volume_capacity_bytes{job="interlock", instance="a"}
    values: 100x30
  - series: interlock_journal_volume_left_seconds{job="interlock", instance="a"}
    values: 864000x30
  promql_expr_test:
  - expr: count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[20m]))
    eval_time: 20m
    exp_samples:
    - {labels: '{alertname="InterlockJournalVolumeFilling"}', value: 1}
