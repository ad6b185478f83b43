{{- include "interlock.prepare" . }}
{{- if .Values.console.enabled }}
{{- $args := list (printf "--url=%s" (trimSuffix "/" .Values.console.url)) }}
{{- with .Values.console.clusterName }}{{ $args = append $args (printf "--cluster-name=%s" .) }}{{ end }}
{{ include "interlock.server" (dict "root" . "command" "console" "port" 8080 "args" $args "from" (list (dict "podSelector" dict))) }}
{{- end }}
