# Applications reach the peers that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $.Release.Name }}
  labels: {{- include "grapevine.labels" $ | nindent 4 }}
  annotations: {{ toJson .Values.service.annotations }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "grapevine.peerLabels" . | nindent 4 }}
  ports:
    - {name: peer, port: 7051, targetPort: peer}
---
# The StatefulSet needs a headless Service, through which Prometheus can also find all pods.
apiVersion: v1
kind: Service
metadata:
  name: {{ $.Release.Name }}-pods
  labels: {{- include "grapevine.labels" $ | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "grapevine.peerLabels" . | nindent 4 }}
  ports:
    - {name: operations, port: 9443, targetPort: operations}
{{- range until (int .Values.maxReplicas) }}
---
# Other peers reach this peer even while it is not ready. The address outlasts the pod, so DNS caches never have a stale one.
apiVersion: v1
kind: Service
metadata:
  name: {{ $.Release.Name }}-{{ . }}
  labels: {{- include "grapevine.labels" $ | nindent 4 }}
spec:
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ $.Release.Name }}-{{ . }}
  ports:
    - {name: peer, port: 7051, targetPort: peer}
{{- end }}
{{- if .Values.external.serviceType }}
{{- range until (int .Values.replicas) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $.Release.Name }}-{{ . }}-external
  labels: {{- include "grapevine.labels" $ | nindent 4 }}
  annotations: {{ toJson $.Values.external.annotations | replace "{ordinal}" (toString .) }}
spec:
  type: {{ $.Values.external.serviceType }}
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ $.Release.Name }}-{{ . }}
  ports:
    - {name: peer, port: 7051, targetPort: peer}
{{- end }}
{{- end }}
