{{- define "interlock.journalFolder" -}}/var/lib/interlock/journal{{- end -}}

{{/* The name of the journal's claim, or nothing. */}}
{{- define "interlock.journalClaim" -}}
{{- with .Values.journal -}}
{{- if and .enabled (not .volume.emptyDir) }}{{ .volume.existingClaim | default "interlock-journal" }}{{ end -}}
{{- end -}}
{{- end -}}

{{/* The same, if only one node can mount it. */}}
{{- define "interlock.journalClaimOfOneNode" -}}
{{- if eq .Values.journal.volume.accessMode "ReadWriteOnce" }}{{ include "interlock.journalClaim" . }}{{ end -}}
{{- end -}}

{{/* The same, if several controllers share it. They must then run on one node, which a drain can only empty at once. */}}
{{- define "interlock.sharedClaimOfOneNode" -}}
{{- if gt (include "interlock.replicas" . | int) 1 }}{{ include "interlock.journalClaimOfOneNode" . }}{{ end -}}
{{- end -}}

{{/* A new volume belongs to root. OpenShift sets a group itself, and refuses those outside the range of the namespace. */}}
{{- define "interlock.journalGroup" -}}
{{- $group := .Values.journal.volume.fsGroup -}}
{{- if and (kindIs "invalid" $group) (not (.Capabilities.APIVersions.Has "security.openshift.io/v1")) }}{{ $group = 65532 }}{{ end -}}
{{- if and $group (include "interlock.journalClaim" .) }}{{ int64 $group }}{{ end -}}
{{- end -}}

{{/* The flags that values turn off in so many words, as YAML. A missing value turns nothing off. */}}
{{- define "interlock.endedJournalFlags" -}}
{{- $journal := .Values.journal -}}
{{- $isOff := eq (toJson $journal.enabled) "false" -}}
{{- $names := $isOff | ternary (list "--journal" "--journal-key" "--journal-retention" "--journal-capacity") list -}}
{{- range $value, $name := dict "url" "--journal-bucket" "region" "--journal-region" "endpoint" "--journal-endpoint" -}}
{{- if or $isOff (has "" (list $journal.bucket.url (index $journal.bucket $value))) }}{{ $names = append $names $name }}{{ end -}}
{{- end -}}
{{- toYaml $names -}}
{{- end -}}

{{/* Called with the root, the flags in the cluster, and the names of the new flags. */}}
{{- define "interlock.checkJournalStays" -}}
{{- $known := concat (index . 2) (include "interlock.endedJournalFlags" (index . 0) | fromYamlArray) -}}
{{- $lost := list -}}
{{- range index . 1 }}{{ if not (has .name $known) }}{{ $lost = append $lost .name }}{{ end }}{{ end -}}
{{- if or (has "--journal" $lost) (has "--journal-key" $lost) -}}
{{- fail "the Deployment interlock writes a journal, and these values would turn it off; set journal.enabled=true and journal.keySecret as before (--reset-then-reuse-values keeps them), or journal.enabled=false" -}}
{{- else if has "--journal-bucket" $lost -}}
{{- fail "the Deployment interlock copies its journal to a bucket, and these values would stop the copies; set journal.bucket.url and journal.bucket.credentialsSecret as before, or journal.bucket.url=\"\"" -}}
{{- end -}}
{{- end -}}
