apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $.Release.Name }}-config
  labels: {{- include "grapevine.labels" $ | nindent 4 }}
data:
  core.yaml: | {{- include "grapevine.core" . | nindent 4 }}
