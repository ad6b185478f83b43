apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- requester.yaml
- changes.yaml
- approvals.yaml
- editing.yaml
- controller.yaml
- kinds.yaml
- machines.yaml
- emergencies.yaml
- agents.yaml
- delivery.yaml
- system.yaml
- halt.yaml
- withdrawal.yaml
- namespaces.yaml
