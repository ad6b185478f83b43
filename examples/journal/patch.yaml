# Adds a journal to a controller that Helm did not install; for Helm, there is values.yaml. The leader writes its files to a
# volume, and they are copied to a bucket each minute:
#   kubectl apply -f examples/journal/claim.yaml
#   kubectl patch deployment interlock -n interlock-system --type json --patch-file examples/journal/patch.yaml
# Names and paths are those of the chart, so that its values can take over later.
- {op: add, path: /spec/template/spec/containers/0/args/-, value: --journal=/var/lib/interlock/journal}
- {op: add, path: /spec/template/spec/containers/0/args/-, value: --journal-key=/var/run/interlock/journal-signing-key/key}
- {op: add, path: /spec/template/spec/containers/0/args/-, value: "--journal-bucket=s3://audit/interlock"}
- {op: add, path: /spec/template/spec/containers/0/args/-, value: --journal-region=eu-west-1}
- op: add
  path: /spec/template/spec/containers/0/envFrom
  value: [{secretRef: {name: interlock-journal-bucket}}]
- op: add
  path: /spec/template/spec/containers/0/volumeMounts/-
  value: {name: journal-claim, mountPath: /var/lib/interlock/journal}
- op: add
  path: /spec/template/spec/containers/0/volumeMounts/-
  value: {name: journal-signing-key, mountPath: /var/run/interlock/journal-signing-key, readOnly: true}
- op: add
  path: /spec/template/spec/volumes/-
  value: {name: journal-claim, persistentVolumeClaim: {claimName: interlock-journal}}
- op: add
  path: /spec/template/spec/volumes/-
  value: {name: journal-signing-key, secret: {secretName: interlock-journal-key}}
# A new volume belongs to root. Leave this out on OpenShift, which assigns a group.
- {op: add, path: /spec/template/spec/securityContext/fsGroup, value: 65532}
# Only one node can mount a ReadWriteOnce volume.
- {op: replace, path: /spec/replicas, value: 1}
