tests:
- healthStatus:
    status: Progressing
    message: 'Planning: waiting until agenttasks have been fully synced; nothing is admitted until then'
  inputPath: testdata/planning.yaml
- healthStatus:
    status: Healthy
    message: 'AwaitingApproval: waiting for approval of plan sha256:5e5e5e5e5e5e: 2 of group platform-approvers'
  inputPath: testdata/awaiting_approval.yaml
- healthStatus:
    status: Degraded
    message: 'Denied: GPU class nvidia-a100-80gb is denied in this namespace'
  inputPath: testdata/denied.yaml
- healthStatus:
    status: Progressing
    message: 'Applying: written; waiting for GPUNodePool h100'
  inputPath: testdata/applying.yaml
- healthStatus:
    status: Progressing
    message: 'Verifying: p95 is measured for 10m'
  inputPath: testdata/verifying.yaml
- healthStatus:
    status: Healthy
    message: 'Succeeded: all changes were applied'
  inputPath: testdata/succeeded.yaml
- healthStatus:
    status: Progressing
    message: 'RollingBack: GPUNodePool h100 returns to what it was'
  inputPath: testdata/rolling_back.yaml
- healthStatus:
    status: Degraded
    message: 'RolledBack: p95 was above 0.8; every change is undone'
  inputPath: testdata/rolled_back.yaml
- healthStatus:
    status: Degraded
    message: 'Failed: the task did not finish within its deadline of 2h; edit its spec to start it again'
  inputPath: testdata/failed.yaml
- healthStatus:
    status: Degraded
    message: 'Stalled: nothing has moved for 15m'
  inputPath: testdata/stalled.yaml
- healthStatus:
    status: Healthy
    message: 'Suspended: suspended; nothing new is started until spec.suspend is false'
  inputPath: testdata/suspended.yaml
- healthStatus:
    status: Progressing
    message: 'Interlock has not processed this version yet'
  inputPath: testdata/unseen_edit.yaml
- healthStatus:
    status: Progressing
    message: 'Interlock has not processed this version yet'
  inputPath: testdata/unseen.yaml
- healthStatus:
    status: Degraded
    message: 'Invalid: spec.changes[0].target.kind: is no kind that a task may change'
  inputPath: testdata/unreadable.yaml
