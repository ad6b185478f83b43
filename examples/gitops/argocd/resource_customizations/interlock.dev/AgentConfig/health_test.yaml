tests:
- healthStatus:
    status: Healthy
    message: 'Delivered: revision 5e5e5e5e is delivered'
  inputPath: testdata/delivered.yaml
- healthStatus:
    status: Progressing
    message: 'Admitted: admitted; taking effect'
  inputPath: testdata/admitted.yaml
- healthStatus:
    status: Healthy
    message: 'AwaitingApproval: waiting for approval of plan sha256:5e5e5e5e5e5e: 1 of group platform-approvers'
  inputPath: testdata/awaiting_approval.yaml
- healthStatus:
    status: Degraded
    message: 'Denied: 16 nodes are more than maxNodesPerPool 8'
  inputPath: testdata/denied.yaml
- healthStatus:
    status: Healthy
    message: 'Halted: spec.halt of GuardPolicy guard is true'
  inputPath: testdata/halted.yaml
- healthStatus:
    status: Progressing
    message: 'Interlock has not processed this version yet'
  inputPath: testdata/unseen.yaml
- healthStatus:
    status: Progressing
    message: 'Evaluating: no session gets revision 5e5e5e5e yet; safety: waiting for a signed result'
  inputPath: testdata/evaluating.yaml
- healthStatus:
    status: Progressing
    message: 'RollingOut: 20% of new sessions get revision 5e5e5e5e'
  inputPath: testdata/rolling_out.yaml
- healthStatus:
    status: Healthy
    message: 'RolloutPaused: 20% of new sessions get revision 5e5e5e5e; waiting for interlock agent promote'
  inputPath: testdata/rollout_paused.yaml
- healthStatus:
    status: Degraded
    message: 'RolledBack: revision 5e5e5e5e was rolled back, and all sessions use devops-assistant-5e5e5e5e; errors was 0.3, above 0.1; change the configuration, or retry it'
  inputPath: testdata/rolled_back.yaml
