# What the agent of agents.py looks after. Both tags of example.com/web are Interlock's own image, because the node has no registry.
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 2
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: web
        image: example.com/web:1.0
        # Waits for input that never comes.
        args: [submit, -f, "-"]
        stdin: true
        env:
        - {name: LOG_LEVEL, value: info}
        resources:
          requests: {memory: 32Mi}
          limits: {memory: 512Mi}
---
# Its pods stay pending, because the node has no GPUs.
apiVersion: apps/v1
kind: Deployment
metadata: {name: chat, namespace: shop}
spec:
  replicas: 1
  selector:
    matchLabels: {app: chat}
  template:
    metadata:
      labels: {app: chat}
    spec:
      nodeSelector: {node.kubernetes.io/instance-type: p5.48xlarge}
      containers:
      - name: server
        image: example.com/chat:1.0
        resources:
          limits: {nvidia.com/gpu: 8}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report, namespace: shop}
spec:
  schedule: 0 0 29 2 *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - {name: report, image: example.com/web:1.0, args: [--version]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: scripts, namespace: shop}
data:
  start.sh: exec server
