{{- $labels := merge (include "grapevine.labels" . | fromYaml) .Values.monitoring.labels }}
{{- if .Values.monitoring.podMonitor }}
{{- if and .Values.networkPolicy.enabled (not .Values.networkPolicy.operationsFrom) }}
{{- fail "the NetworkPolicy would keep Prometheus out; name its pods in networkPolicy.operationsFrom" }}
{{- end }}
{{- if eq (include "grapevine.operationsScheme" .) "HTTPS" }}
{{- fail "the chart's PodMonitor has no TLS settings; write your own for operations.tls" }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson $labels }}
spec:
  selector:
    matchLabels: {{- include "grapevine.peerLabels" . | nindent 6 }}
  podMetricsEndpoints:
    - port: operations
      # The alert rules expect "peer" in the job's name, and an instance that outlasts a restart.
      relabelings:
        - {targetLabel: job, replacement: {{ .Release.Namespace }}/{{ .Release.Name }}-peers}
        - {targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
{{- with .Values.monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $.Release.Name }}
  labels: {{ toJson $labels }}
spec:
  groups: {{- (fromYaml .).groups | required "monitoring.rules has no groups; give a rule file with --set-file" | toYaml | nindent 4 }}
{{- end }}
{{- if and .Values.monitoring.podMonitor .Values.monitoring.rules }}
---
# A pod without an address is no target, so the alert rules must be told how many peers there should be.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}-replicas
  labels: {{ toJson $labels }}
spec:
  groups:
    - name: replicas
      rules:
        - record: job:peers:expected
          expr: vector({{ .Values.replicas }})
          labels: {job: {{ .Release.Namespace }}/{{ .Release.Name }}-peers}
{{- end }}
