{{- /* "helm test" checks the addresses and TLS certificates of the Service and the peers. Its pod gets a CA certificate and no key. */}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}-test
  labels: {{- include "grapevine.labels" . | nindent 4 }}
  annotations: {helm.sh/hook: test, helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"}
spec:
  {{- include "grapevine.pod" . | nindent 2 }}
  automountServiceAccountToken: false
  restartPolicy: Never
  containers:
    - name: check
      {{- include "grapevine.smallContainer" . | nindent 6 }}
      args:
        - kubernetes
        - check
        - --tls-ca=/run/ca/ca.crt
        - {{ .Release.Name }}.{{ .Release.Namespace }}.svc:7051
        {{- range until (int .Values.replicas) }}
        - {{ include "grapevine.host" (list $ .) }}:7051
        {{- end }}
      volumeMounts:
        - {name: ca, mountPath: /run/ca, readOnly: true}
  volumes:
    - name: ca
      secret:
        secretName: {{ .Release.Name }}-0-tls
        optional: true
        items: [{key: ca.crt, path: ca.crt}]
