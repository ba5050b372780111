{{- $ordinal := (include "grapevine.values" . | fromYaml).maintenance }}
# Each pod watches for a file with its number.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-maintenance
  labels: {{- include "grapevine.labels" . | nindent 4 }}
data:
  {{ quote $ordinal }}: stopped
