{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $.Release.Name }}
  labels: {{- include "grapevine.labels" $ | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "grapevine.peerLabels" . | nindent 6 }}
  # Egress stays open, because the channels' configurations decide whom a peer calls.
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 7051}]
      {{- with .Values.networkPolicy.peerFrom }}
      from:
        - podSelector:
            matchLabels: {{- include "grapevine.labels" $ | nindent 14 }}
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- with .Values.networkPolicy.operationsFrom }}
    - ports: [{port: 9443}]
      from: {{ toJson . }}
    {{- end }}
{{- end }}
