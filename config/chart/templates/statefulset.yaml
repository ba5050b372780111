{{- include "grapevine.checkValues" . }}
{{- include "grapevine.checkUpgrade" . }}
{{- $name := .Release.Name }}
{{- $backups := .Values.backups }}
{{- $pod := include "grapevine.peerPod" . | fromYaml }}
{{- $_ := set $pod.metadata.annotations "checksum/pod" (include "grapevine.podChecksum" .) }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $.Release.Name }}
  labels: {{- include "grapevine.labels" $ | nindent 4 }}
spec:
  serviceName: {{ $name }}-pods
  replicas: {{ .Values.replicas }}
  # With OrderedReady, a change could not repair a pod that is not ready. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  {{- if eq (include "grapevine.values" . | fromYaml).updates.strategy "OnDelete" }}
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  {{- else }}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  {{- end }}
  selector:
    matchLabels: {{- include "grapevine.peerLabels" . | nindent 6 }}
  template: {{- toYaml $pod | nindent 4 }}
  volumeClaimTemplates:
    {{- include "grapevine.claim" (list "data" .Values.storage) | nindent 4 }}
    {{- if and $backups.enabled (not $backups.sharedClaim) }}
    {{- include "grapevine.claim" (list "backups" $backups) | nindent 4 }}
    {{- end }}
