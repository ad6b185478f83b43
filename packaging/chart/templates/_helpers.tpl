{{/*
What other tools than Helm set in the Deployment of the cluster: replicas, and image, args and resources of the container.
They stay where no value is given. An image without a registry is the one of the manifests, and is updated.
*/}}
{{- define "interlock.kept" -}}
{{- $kept := dict -}}
{{- $live := .Live.deployment -}}
{{- $container := .Live.container -}}
{{- range dig "metadata" "managedFields" list $live -}}
{{- /* Helm in a program of another name, such as helm-controller, is Helm, too. */ -}}
{{- if not (contains "helm" .manager) -}}
{{- $spec := dig "fieldsV1" "f:spec" dict . -}}
{{- if hasKey $spec "f:replicas" }}{{ $_ := set $kept "replicas" $live.spec.replicas }}{{ end -}}
{{- $fields := dig "f:template" "f:spec" "f:containers" "k:{\"name\":\"controller\"}" dict $spec -}}
{{- range $name := list "image" "args" "resources" -}}
{{- if hasKey $fields (printf "f:%s" $name) }}{{ $_ := set $kept $name (index $container $name) }}{{ end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if hasPrefix "interlock:" ($kept.image | default "") }}{{ $_ := unset $kept "image" }}{{ end -}}
{{- toYaml $kept -}}
{{- end -}}

{{/*
A claim of one node gets one controller. Several would need a pod affinity, and after a drain the scheduler can take five minutes to
notice that the pods which held their replacements to the old node are gone.
*/}}
{{- define "interlock.replicas" -}}
{{- $kept := include "interlock.kept" . | fromYaml -}}
{{- if not (kindIs "invalid" .Values.replicas) }}{{ .Values.replicas }}
{{- else if hasKey $kept "replicas" }}{{ $kept.replicas }}
{{- else if include "interlock.journalClaimOfOneNode" . }}1
{{- else }}2{{ end -}}
{{- end -}}

{{- define "interlock.image" -}}
{{- $image := .Values.image -}}
{{- $kept := include "interlock.kept" . | fromYaml -}}
{{- if and $kept.image (eq $image.repository "interlock") (not $image.tag) (not $image.digest) -}}
{{- $kept.image -}}
{{- else if $image.digest -}}
{{- printf "%s@%s" $image.repository $image.digest -}}
{{- else -}}
{{- printf "%s:%s" $image.repository ($image.tag | default .Chart.AppVersion | toString) -}}
{{- end -}}
{{- end -}}

{{- define "interlock.pullSecrets" -}}
{{- $secrets := list -}}
{{- range .Values.image.pullSecrets }}{{ $secrets = append $secrets (kindIs "string" . | ternary (dict "name" .) .) }}{{ end -}}
{{- toYaml $secrets -}}
{{- end -}}

{{/* Called with the name. Only the controller's pods may have the name interlock, because its Services select by it. */}}
{{- define "interlock.labels" -}}
app.kubernetes.io/name: {{ . }}
app.kubernetes.io/part-of: interlock
{{- end -}}

{{/* Called with the root and the name of the object. */}}
{{- define "interlock.metadata" -}}
name: {{ index . 1 }}
namespace: {{ (index . 0).Release.Namespace | quote }}
labels:
  {{- include "interlock.labels" (index . 1) | nindent 2 }}
{{- end -}}
