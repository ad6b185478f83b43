# A Prometheus rule file. With prometheusRule.enabled, the chart installs it as a PrometheusRule.
# Other controllers export metrics with the same standard names, so those rules select targets that have interlock_clock_seconds.
groups:
- name: interlock.work
  rules:
  - alert: InterlockEndOverdue
    expr: max(interlock_stuck{reason="EndOverdue"}) > 0
    labels: {severity: critical}
    annotations:
      summary: The pods of a lease or grant still run after its end.
      description: Run interlock doctor, which names the workload, the cause and the cost per hour.
  - alert: InterlockLimitNotLowered
    expr: max(interlock_stuck{reason="LimitNotLowered"}) > 0
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: A pool can run more GPUs than are admitted, because a lease did not end or a lower limit was not written.
      description: Run interlock doctor, which names the objects and the next step.
  - alert: InterlockTaskWithoutVerdict
    expr: max(interlock_stuck{reason="TaskWithoutVerdict"}) > 0
    for: 2m
    labels: {severity: warning}
    annotations:
      summary: A task is not receiving a verdict.
      description: Run interlock doctor, which names the objects and the next step.
  - alert: InterlockDeletionBlocked
    expr: max(interlock_stuck{reason="DeletionBlocked"}) > 0
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: A deleted pool keeps its nodes, because its deletion is denied or its approvers have lost their role.
      description: Run interlock doctor, which names the objects and the next step.
  - alert: InterlockPoolAboveAdmittedSize
    expr: max(interlock_stuck{reason="PoolAboveAdmittedSize"}) > 0
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: A pool has more nodes than are admitted.
      description: Run interlock doctor, which names the objects and the next step.
  - alert: InterlockPoolNotReady
    expr: max(interlock_stuck{reason="PoolNotReady"}) > 0
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: A pool is not ready.
      description: Run interlock doctor, which names the objects and the next step.
  - alert: InterlockApprovalOverdue
    expr: max(interlock_stuck{reason="ApprovalOverdue"}) > 0
    for: 5m
    labels: {severity: info}
    annotations:
      summary: A change has waited for approval for more than four hours.
      description: Run interlock pending -A.
- name: interlock.guard
  rules:
  - alert: InterlockWebhookMissing
    expr: max(interlock_stuck{reason="WebhookMissing"}) > 0
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: A webhook is missing or incomplete, so agents can write past policies and halts, or syncs are refused.
      description: Run interlock doctor, which names the webhook and the next step.
  - alert: InterlockWebhookUnreachable
    expr: max(interlock_stuck{reason="WebhookUnreachable"}) > 0
    for: 2m
    labels: {severity: critical}
    annotations:
      summary: The API server gets no answer from a webhook, so the writes of agents or of GitOps tools are refused.
      description: Run interlock doctor, and check the Service interlock-webhook, firewalls and NetworkPolicies.
  - alert: InterlockWritesWithoutVerdict
    expr: max(interlock_stuck{reason="WritesWithoutVerdict"}) > 0
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: At least a fifth of the direct writes of agents get no verdict, or the probe gets none.
      description: Check that one controller stays the leader and has enough CPU, and that the other replicas reach it.
  - alert: InterlockKindUnreadable
    expr: max(interlock_stuck{reason="KindUnreadable"}) > 0
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: The controller cannot list pods, nodes or a kind of workload, so increases wait and spend may not be measured.
      description: The controller's log names the kind. Let the controller list and watch it, or repair its API.
  - alert: InterlockHaltLost
    expr: max(interlock_stuck{reason="HaltLost"}) > 0
    labels: {severity: critical}
    annotations:
      summary: The cluster was restored to a time before a halt, so agents can make changes again.
      description: Run interlock halt if the halt is still needed. The controller's log names the policies.
- name: interlock.controller
  rules:
  - alert: InterlockDown
    expr: absent(interlock_clock_seconds)
    for: 3m
    labels: {severity: critical}
    annotations:
      summary: Prometheus cannot reach any controller. Without one, no lease ends and no budget is counted.
      description: Check the pods of the controller, and that Prometheus scrapes them.
  - alert: InterlockNoLeader
    expr: sum(avg_over_time(leader_election_master_status{name="interlock-controller"}[2m])) < 0.5
    for: 2m
    labels: {severity: critical}
    annotations:
      summary: No controller holds the leader lock, so no lease ends and no budget is counted.
      description: Check the controller's logs. A slow or overloaded API server prevents the renewal of the lock.
  - alert: InterlockLeaderUnstable
    expr: sum(changes(leader_election_master_status{name="interlock-controller"}[10m])) > 8
    labels: {severity: warning}
    annotations:
      summary: The leader keeps losing its lock, and nothing is admitted each time until one leads again.
      description: Check whether the controller is short of CPU, and the latency of the API server.
  - alert: InterlockLeaderNotReconciling
    expr: max(interlock_stuck{reason="LeaderNotReconciling"}) > 0
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: The leader holds its lock, but is not making progress.
      description: Run interlock doctor, and check the leader's logs.
  - alert: InterlockClockWrong
    expr: |-
      max(abs(interlock_clock_seconds - timestamp(interlock_clock_seconds))) > 60
      or max(interlock_stuck{reason="ClockSetBack"}) > 0
    for: 2m
    labels: {severity: critical}
    annotations:
      summary: The clock of a controller was set back or differs from that of Prometheus, so leases end at the wrong time.
      description: Check the time synchronization of the nodes.
  - alert: InterlockAdmissionPoliciesNotInForce
    expr: max(interlock_admission_policies_in_force) == 0
    for: 2m
    labels: {severity: critical}
    annotations:
      summary: The admission policies are not in force, so no approval counts.
      description: Run interlock doctor, and restore the policies with helm upgrade or interlock install --apply.
  - alert: InterlockAPIRequestsFailing
    expr: |-
      sum(rate(rest_client_requests_total{code=~"429|5..|<error>"}[5m]) and on (job, instance) interlock_clock_seconds)
      / sum(rate(rest_client_requests_total[5m]) and on (job, instance) interlock_clock_seconds) > 0.1
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: The API server throttles or fails more than a tenth of the requests of the controller.
      description: Check the load of the API server, and the priority level of the service account interlock.
  - alert: InterlockReconcileErrors
    expr: sum by (controller) (rate(controller_runtime_reconcile_errors_total[5m]) and on (job, instance) interlock_clock_seconds) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Reconciles of {{ $labels.controller }} keep failing.
      description: Check the controller's logs.
  - alert: InterlockCertificateLost
    expr: |-
      max(interlock_stuck{reason="CertificateLost"}) > 0
      or count(interlock_webhook_certificate_left_seconds <= 0)
    for: 2m
    labels: {severity: critical}
    annotations:
      summary: The certificate of the webhook is missing or has expired.
      description: Check the controller's logs to see why it cannot generate one, or restore the Secret of your own certificate.
  - alert: InterlockCertificateExpiring
    expr: min(interlock_webhook_certificate_left_seconds > 0) < 7 * 86400
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The certificate of the webhook expires within a week.
      description: Check the controller's logs to see why it cannot generate one, or renew your own certificate.
- name: interlock.storage
  rules:
  - alert: InterlockJournalNotWritten
    expr: |-
      max(interlock_stuck{reason="JournalNotWritten"}) > 0
      or max(interlock_journal_waiting_acts) > 0 or max(interlock_journal_uncopied_lines) > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: Audit events do not reach the volume or the bucket of the journal.
      description: Check the controller's logs.
  - alert: InterlockJournalGap
    expr: time() - max(interlock_journal_last_gap_timestamp_seconds > 0) < 3600
    labels: {severity: warning}
    annotations:
      summary: The journal has recorded a gap within the last hour, so it may lack direct writes of agents.
      description: Run interlock journal verify, which lists the time and the cause of each gap.
  - alert: InterlockJournalVolumeFilling
    expr: |-
      min(interlock_journal_volume_available_bytes / interlock_journal_volume_capacity_bytes) < 0.2
      or min(interlock_journal_volume_left_seconds >= 0) < 14 * 86400
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Less than a fifth of the volume of the journal is free, or it will be full within two weeks.
      description: Enlarge the volume, or set journal.retention.
  - alert: InterlockTooManyTasks
    expr: max(interlock_informer_objects{informer="agenttasks"}) > 40000
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: Stored tasks are filling the memory of the controller, and etcd.
      description: Set or shorten retention.endedTasks in a GuardPolicy.
