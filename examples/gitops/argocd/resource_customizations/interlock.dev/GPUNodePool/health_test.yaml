tests:
- healthStatus:
    status: Healthy
    message: 'Ready: 2 of 2 nodes'
  inputPath: testdata/ready.yaml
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
    status: Healthy
    message: 'PolicyChanged: current policies would deny the admitted spec, which stays in effect: maxNodesPerPool is 1'
  inputPath: testdata/out_of_bounds.yaml
- healthStatus:
    status: Progressing
    message: 'Interlock has not processed this version yet'
  inputPath: testdata/unseen_edit.yaml
- healthStatus:
    status: Progressing
    message: 'Interlock has not processed this version yet'
  inputPath: testdata/unseen.yaml
