{{/* Arguments as a YAML list of {name, words}, so that `--workers 8` and `--workers=8` are the same flag. */}}
{{- define "interlock.flagsOf" -}}
{{- $flags := list -}}
{{- range compact . -}}
{{- if or (hasPrefix "-" .) (not $flags) -}}
{{- $flags = append $flags (dict "name" (regexReplaceAll "^--no-" (splitList "=" . | first) "--") "words" (list .)) -}}
{{- else -}}
{{- $_ := set (last $flags) "words" (append (last $flags).words .) -}}
{{- end -}}
{{- end -}}
{{- toYaml $flags -}}
{{- end -}}

{{/* The arguments that values ask for, as YAML. The Deployment has them in an annotation, to tell them from those of other tools. */}}
{{- define "interlock.valueArgs" -}}
{{- $values := .Values -}}
{{- $set := dict "--prometheus-url" $values.prometheus.url "--otlp-endpoint" $values.traces.endpoint "--console-url" $values.console.url "--cluster-name" $values.clusterName -}}
{{- with $values.prometheus -}}
{{- /* Grafana Cloud's users are numbers, which Helm would print as 1.234567e+06. */ -}}
{{- $user := kindIs "string" .user | ternary .user (int64 .user) -}}
{{- $set = merge $set (dict "--prometheus-user" (and .user (toString $user)) "--prometheus-region" .region) -}}
{{- end -}}
{{- if $values.journal.enabled -}}
{{- $_ := set $set "--journal" (include "interlock.journalFolder" .) -}}
{{- $_ := set $set "--journal-retention" $values.journal.retention -}}
{{- /* An emptyDir shows the free space of its node, but the kubelet evicts the pod at the limit. */ -}}
{{- if $values.journal.volume.emptyDir }}{{ $_ := set $set "--journal-capacity" (toString $values.journal.volume.size) }}{{ end -}}
{{- $bucket := $values.journal.bucket -}}
{{- if $bucket.url -}}
{{- $set = merge $set (dict "--journal-bucket" $bucket.url "--journal-region" $bucket.region "--journal-endpoint" $bucket.endpoint) -}}
{{- end -}}
{{- end -}}
{{- if ne (int $values.metricsPort) 8080 }}{{ $_ := set $set "--listen" (printf "[::]:%d" (int $values.metricsPort)) }}{{ end -}}
{{- if $values.spans.enabled }}{{ $_ := set $set "--otlp-listen" "[::]:4318" }}{{ end -}}
{{- range include "interlock.secrets" . | fromYamlArray -}}
{{- if .flag }}{{ $_ := set $set .flag (list .folder .key | compact | join "/") }}{{ end -}}
{{- end -}}
{{- $args := list -}}
{{- range $name, $value := $set }}{{ if $value }}{{ $args = append $args (printf "%s=%s" $name $value) }}{{ end }}{{ end -}}
{{- $switches := dict "--escalation-allow-http" $values.notifications.allowHTTP "--prometheus-allow-http" $values.prometheus.allowHTTP "--prometheus-sigv4" $values.prometheus.sigv4 -}}
{{- range $name, $isOn := $switches -}}
{{- if $isOn }}{{ $args = append $args $name }}{{ $_ := set $set $name true }}{{ end -}}
{{- end -}}
{{- range $name, $value := $values.prometheus.headers }}{{ $args = append $args (printf "--prometheus-header=%s=%s" $name $value) }}{{ end -}}
{{- range include "interlock.secrets" . | fromYamlArray -}}
{{- if .header }}{{ $args = append $args (printf "--prometheus-header-file=%s=%s/%s" .header .folder .key) }}{{ end -}}
{{- end -}}
{{- $ended := include "interlock.endedJournalFlags" . | fromYamlArray -}}
{{- range include "interlock.flagsOf" $values.extraArgs | fromYamlArray -}}
{{- if not (or (get $set .name) (has .name $ended)) }}{{ $args = concat $args .words }}{{ end -}}
{{- end -}}
{{- toYaml $args -}}
{{- end -}}

{{/*
The arguments of the controller, as YAML. Called with the root and the arguments of the manifests.
Flags that stay keep their places, because another order would be a conflict with the tool that set them.
*/}}
{{- define "interlock.args" -}}
{{- $root := index . 0 -}}
{{- $kept := include "interlock.kept" $root | fromYaml -}}
{{- $start := include "interlock.withAgentGroups" (list $root ($kept.args | default (index . 1))) | fromYamlArray -}}
{{- $flags := include "interlock.flagsOf" $start | fromYamlArray -}}
{{- $live := include "interlock.flagsOf" ($root.Live.container.args | default list) | fromYamlArray -}}
{{- /* After --force-conflicts, Helm owns the flags of a journal that was patched in. Its volumes stay, and so must they. */ -}}
{{- range $live -}}
{{- if and (hasPrefix "--journal" .name) (not (has . $flags)) }}{{ $flags = append $flags . }}{{ end -}}
{{- end -}}

{{- $recorded := dig "metadata" "annotations" "interlock.dev/chart-args" "[]" $root.Live.deployment | fromJsonArray -}}
{{- $earlier := include "interlock.flagsOf" $recorded | fromYamlArray -}}
{{- $wanted := include "interlock.flagsOf" (include "interlock.valueArgs" $root | fromYamlArray) | fromYamlArray -}}
{{- $replaced := include "interlock.endedJournalFlags" $root | fromYamlArray -}}
{{- range $wanted }}{{ $replaced = append $replaced .name }}{{ end -}}
{{- $result := list -}}
{{- range $flags -}}
{{- $name := .name -}}
{{- if or (has . $wanted) (eq $name "--agent-group") (not (or (has $name $replaced) (has . $earlier))) -}}
{{- $result = append $result . -}}
{{- else if not (has $name $replaced) -}}
{{- /* Its value is gone, so the manifests' own counts again. */ -}}
{{- range include "interlock.flagsOf" (index $ 1) | fromYamlArray -}}
{{- if eq .name $name }}{{ $result = append $result . }}{{ end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- range $wanted }}{{ if not (has . $result) }}{{ $result = append $result . }}{{ end }}{{ end -}}
{{- /* The same flags in another order would only restart the pods. */ -}}
{{- $isSame := eq (len $result) (len $live) -}}
{{- range $result }}{{ $isSame = and $isSame (has . $live) }}{{ end -}}
{{- if $isSame }}{{ $result = $live }}{{ end -}}

{{- $args := list -}}
{{- $names := list -}}
{{- range $result }}{{ $args = concat $args .words }}{{ $names = append $names .name }}{{ end -}}
{{- include "interlock.checkJournalStays" (list $root $live $names) -}}
{{- if and (has "--otlp-listen" $names) $root.Values.networkPolicy.metricsFrom (not $root.Values.spans.enabled) -}}
{{- fail "the NetworkPolicy for networkPolicy.metricsFrom would close the port of --otlp-listen; set spans.enabled=true" -}}
{{- end -}}
{{- toYaml $args -}}
{{- end -}}
