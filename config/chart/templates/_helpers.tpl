{{/* The values that the first version of the chart lacked. "helm upgrade --reuse-values" ignores their defaults in values.yaml. */}}
{{- define "grapevine.values" -}}
{{- $given := toJson .Values | fromJson -}}
maintenance: {{ kindIs "invalid" .Values.maintenance | ternary "none" .Values.maintenance | quote }}
setup:
  backup: {{ dig "setup" "backup" "" $given | quote }}
  snapshots: {{ dig "setup" "snapshots" list $given | toJson }}
updates:
  strategy: {{ dig "updates" "strategy" "RollingUpdate" $given }}
  check: {{ dig "updates" "check" true $given }}
identityResources: {{ .Values.identityResources | default (dict "limits" (dict "cpu" "100m" "memory" "128Mi")) | toJson }}
{{- end }}

{{- define "grapevine.labels" -}}
app.kubernetes.io/name: grapevine
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "grapevine.peerLabels" -}}
{{ include "grapevine.labels" . }}
app.kubernetes.io/component: peer
{{- end }}

{{- define "grapevine.mspId" -}}
{{ .Values.mspId | default (ternary "Org1MSP" "" .Values.development.enabled) | required "mspId is missing; set it to the organisation's MSP ID, or set development.enabled=true for a trial" }}
{{- end }}

{{/* The host name of the Service NAME-SUFFIX. The arguments are the root and the suffix. */}}
{{- define "grapevine.host" -}}
{{ (first .).Release.Name }}-{{ last . }}.{{ (first .).Release.Namespace }}.svc
{{- end }}

{{/* These fields of every pod and container satisfy the restricted Pod Security Standard. */}}
{{- define "grapevine.pod" -}}
enableServiceLinks: false
securityContext: {{ toJson .Values.podSecurityContext }}
imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
{{- end }}

{{- define "grapevine.container" -}}
image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* A container that is no peer. */}}
{{- define "grapevine.smallContainer" -}}
{{ include "grapevine.container" . }}
resources:
  requests: {cpu: 250m, memory: 256Mi}
  limits: {memory: 1Gi}
{{- end }}

{{/* The arguments are the claim's name, and the values with its size and class. */}}
{{- define "grapevine.claim" -}}
- metadata: {name: {{ first . }}}
  spec:
    accessModes: [ReadWriteOnce]
    {{- with (last .).className }}
    storageClassName: {{ quote . }}
    {{- end }}
    resources:
      requests: {storage: {{ (last .).size }}}
{{- end }}
