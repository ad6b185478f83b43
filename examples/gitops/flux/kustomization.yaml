# Policies and halts have their own Kustomization without health checks, because Flux applies no new commit while it checks health.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: guard-policies
  namespace: flux-system
spec:
  interval: 10m
  retryInterval: 2m
  path: ./guard-policies
  prune: true
  sourceRef:
    kind: GitRepository
    name: platform
---
# Agents and pools. An object that waits for approval counts as current, because the next commit may contain the approval. While
# Interlock applies an object, it is in progress, and with `wait` dependent Kustomizations wait for it.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: gpu-capacity
  namespace: flux-system
spec:
  dependsOn:
  - name: guard-policies
  interval: 10m
  retryInterval: 2m
  # If nodes take longer, the run fails, and Flux applies the next commit. Nothing is reverted.
  timeout: 10m
  path: ./gpu-capacity
  prune: true
  wait: true
  sourceRef:
    kind: GitRepository
    name: platform
  # Flux checks observedGeneration first. Then the first true expression decides: inProgress, failed, current.
  # An object that is being deleted is never current, even if Git has it again.
  healthCheckExprs:
  - apiVersion: interlock.dev/v1alpha1
    kind: AgentTask
    inProgress: "has(metadata.deletionTimestamp) || !has(status.conditions) || status.conditions.exists(c, c.type == 'Reconciling' && c.status == 'True' && c.reason != 'AwaitingApproval')"
    failed: "status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
    current: "status.conditions.exists(c, c.type == 'Ready')"
  - apiVersion: interlock.dev/v1alpha1
    kind: GPUNodePool
    inProgress: "has(metadata.deletionTimestamp) || !has(status.conditions) || status.conditions.exists(c, c.type == 'Reconciling' && c.status == 'True' && !(c.reason in ['AwaitingApproval', 'Halted']))"
    failed: "status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
    current: "status.conditions.exists(c, c.type == 'Ready')"
  - apiVersion: interlock.dev/v1alpha1
    kind: AgentConfig
    inProgress: "has(metadata.deletionTimestamp) || !has(status.conditions) || status.conditions.exists(c, c.type == 'Reconciling' && c.status == 'True' && !(c.reason in ['AwaitingApproval', 'Halted', 'RolloutPaused']))"
    failed: "status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
    current: "status.conditions.exists(c, c.type == 'Ready')"
  - apiVersion: interlock.dev/v1alpha1
    kind: GuardPolicy
    inProgress: "has(metadata.deletionTimestamp) || !has(status.conditions)"
    failed: "status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
    current: "status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')"
  - apiVersion: interlock.dev/v1alpha1
    kind: PriceBook
    inProgress: "has(metadata.deletionTimestamp) || !has(status.conditions)"
    failed: "status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')"
    current: "status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')"
