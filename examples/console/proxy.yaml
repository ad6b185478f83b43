apiVersion: apps/v1
kind: Deployment
metadata: {name: interlock-sign-in}
spec:
  replicas: 2
  selector:
    matchLabels: {app.kubernetes.io/name: interlock-sign-in}
  template:
    metadata:
      labels: {app.kubernetes.io/name: interlock-sign-in}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: proxy
        image: oauth2-proxy
        args:
        - --config=/etc/oauth2-proxy/proxy.cfg
        - --http-address=:4180
        - --upstream=http://interlock-console:8080
        - --provider=oidc
        - --code-challenge-method=S256
        - --cookie-samesite=lax
        - --skip-provider-button
        - --silence-ping-logging
        envFrom:
        # CLIENT_ID, CLIENT_SECRET and COOKIE_SECRET
        - {prefix: OAUTH2_PROXY_, secretRef: {name: interlock-sign-in}}
        ports:
        - {name: http, containerPort: 4180}
        readinessProbe:
          httpGet: {path: /ping, port: http}
        resources:
          requests: {cpu: 10m, memory: 32Mi}
          limits: {memory: 128Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: config, mountPath: /etc/oauth2-proxy, readOnly: true}
      volumes:
      - {name: config, configMap: {name: interlock-sign-in}}
---
apiVersion: v1
kind: Service
metadata: {name: interlock-sign-in}
spec:
  selector: {app.kubernetes.io/name: interlock-sign-in}
  ports:
  - {name: http, port: 4180, targetPort: http}
