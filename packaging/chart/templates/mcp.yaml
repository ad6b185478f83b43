{{- include "interlock.prepare" . }}
{{- if .Values.mcp.enabled }}
{{- $args := list }}
{{- with .Values.mcp.namespace }}{{ $args = list (printf "--namespace=%s" .) }}{{ end }}
{{ include "interlock.server" (dict "root" . "command" "mcp" "port" 8090 "args" $args "from" (list (dict "namespaceSelector" dict))) }}
{{- end }}
