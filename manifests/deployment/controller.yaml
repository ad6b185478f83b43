# The holder of the leader-election lease works. The other replica watches the cluster and takes over. Both are ready.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: interlock
  namespace: interlock-system
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  replicas: 2
  revisionHistoryLimit: 3
  # The webhook's Service reaches a pod only a moment after it is ready. A rollout must not end, or stop an old pod, before that.
  minReadySeconds: 5
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 1, maxSurge: 0}
  selector:
    matchLabels:
      app.kubernetes.io/name: interlock
  template:
    metadata:
      labels:
        app.kubernetes.io/name: interlock
        app.kubernetes.io/part-of: interlock
    spec:
      serviceAccountName: interlock
      terminationGracePeriodSeconds: 30
      enableServiceLinks: false
      # No runAsUser: the image has a non-root user, and OpenShift assigns one per namespace.
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: interlock
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: interlock
      tolerations:
      - key: node-role.kubernetes.io/control-plane
        operator: Exists
        effect: NoSchedule
      containers:
      - name: controller
        image: interlock:0.5.0
        args:
        - controller
        # All IPv4 and IPv6 addresses, because the kubelet probes the first address of the pod.
        - --listen=[::]:8080
        - --log-format=json
        # Only `kubectl port-forward` reaches it: docs/reference/controller.md.
        - --log-level-listen=127.0.0.1:8081
        env:
        # The other replica passes the writes of agents on to the leader, at this address.
        - name: POD_IP
          valueFrom:
            fieldRef: {apiVersion: v1, fieldPath: status.podIP}
        # The same as the port named webhook. The API server of a private GKE cluster reaches 10250 without a firewall rule.
        - name: INTERLOCK_WEBHOOK_PORT
          value: "10250"
        ports:
        - name: http
          containerPort: 8080
          protocol: TCP
        - name: webhook
          containerPort: 10250
          protocol: TCP
        volumeMounts:
        - name: webhook
          mountPath: /var/run/interlock/webhook
          readOnly: true
        # The API server calls the webhook of a stopping pod until the Service has dropped it.
        lifecycle:
          preStop:
            sleep: {seconds: 3}
        startupProbe:
          httpGet: {path: /livez, port: http}
          periodSeconds: 2
          failureThreshold: 30
        livenessProbe:
          httpGet: {path: /livez, port: http}
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 6
        # A pod whose admission policies an upgrade has replaced stays ready: it serves the webhook until a new pod does.
        readinessProbe:
          httpGet: {path: "/readyz?exclude=admission-policies", port: http}
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          requests: {cpu: 250m, memory: 128Mi}
          limits: {memory: 1Gi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
      volumes:
      # For a certificate of your own, as from cert-manager. Without this Secret, the controller generates one.
      - name: webhook
        secret: {secretName: interlock-webhook-tls, optional: true}
---
apiVersion: v1
kind: Service
metadata:
  name: interlock-metrics
  namespace: interlock-system
  labels:
    app.kubernetes.io/name: interlock
    app.kubernetes.io/part-of: interlock
spec:
  selector:
    app.kubernetes.io/name: interlock
  ports:
  - name: http
    port: 8080
    targetPort: http
    protocol: TCP
