{{- /* "helm test" calls the applications' Service and each peer as peer 0, which checks their addresses, certificates and MSPs. */}}
{{- $caller := printf "%s-0" .Release.Name }}
{{- $hosts := dict "service" (printf "%s.%s.svc" .Release.Name .Release.Namespace) }}
{{- range until (int .Values.replicas) }}
{{- $_ := set $hosts (toString .) (include "grapevine.host" (list $ .)) }}
{{- end }}
{{- range $test, $host := $hosts }}
---
apiVersion: v1
kind: Pod
metadata:
  name: {{ $.Release.Name }}-test-{{ $test }}
  labels: {{- include "grapevine.labels" $ | nindent 4 }}
  annotations: {helm.sh/hook: test, helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"}
spec:
  {{- include "grapevine.pod" $ | nindent 2 }}
  automountServiceAccountToken: false
  restartPolicy: Never
  containers:
    - name: call
      {{- include "grapevine.smallContainer" $ | nindent 6 }}
      args: [channel, list, "--peer={{ $host }}:7051"]
      env: {{- include "grapevine.identityVariables" (list $ $caller) | nindent 8 }}
      volumeMounts:
        - {name: identity, mountPath: /run/identity, readOnly: true}
        - {name: tmp, mountPath: /tmp}
  volumes:
    - {name: tmp, emptyDir: {}}
    - name: identity
      projected:
        defaultMode: 288 # 0440
        sources: {{- include "grapevine.identitySources" (list $caller (printf "%s-msp" $.Release.Name)) | nindent 10 }}
{{- end }}
