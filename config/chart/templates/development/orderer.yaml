{{- if .Values.development.enabled }}
{{- $name := .Release.Name }}
{{- $labels := set (include "grapevine.labels" . | fromYaml) "app.kubernetes.io/component" "development-orderer" | toJson }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $.Release.Name }}-orderer
  labels: {{- include "grapevine.labels" $ | nindent 4 }}
spec:
  selector: {{ $labels }}
  ports:
    - {name: orderer, port: 7050}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $.Release.Name }}-orderer
  labels: {{- include "grapevine.labels" $ | nindent 4 }}
spec:
  serviceName: {{ $name }}-orderer
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      labels: {{ $labels }}
    spec:
      {{- include "grapevine.pod" . | nindent 6 }}
      automountServiceAccountToken: false
      containers:
        - name: orderer
          {{- include "grapevine.smallContainer" . | nindent 10 }}
          args:
            - orderer
            - start
            - --listen=0.0.0.0:7050
            - --genesis=/run/channels/{{ .Values.development.channel }}.block
            - --msp-id=OrdererMSP
            - --msp-dir=/run/identity/{{ $name }}-orderer-enrollment
            - --tls-cert=/run/identity/{{ $name }}-orderer-tls/tls.crt
            - --tls-key=/run/identity/{{ $name }}-orderer-tls/tls.key
          # The orderer ignores these variables. They make "kubectl exec" the administrator's command line.
          env:
            {{- include "grapevine.identityVariables" (list . (printf "%s-admin" $name)) | nindent 12 }}
            - {name: CORE_PEER_ADDRESS, value: "{{ include "grapevine.host" (list . 0) }}:7051"}
            - {name: GRAPEVINE_CHANNEL, value: {{ quote .Values.development.channel }}}
          startupProbe: {tcpSocket: {port: 7050}, periodSeconds: 1, failureThreshold: 600}
          volumeMounts:
            - {name: data, mountPath: /var/lib/grapevine}
            - {name: identity, mountPath: /run/identity, readOnly: true}
            - {name: channels, mountPath: /run/channels, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: channels, configMap: {name: {{ $name }}-channels}}
        - {name: tmp, emptyDir: {}}
        - name: identity
          projected:
            defaultMode: 288 # 0440
            sources:
              {{- range list "orderer" "admin" }}
              {{- include "grapevine.identitySources" (list (printf "%s-%s" $name .) (printf "%s-%s" $name .)) | nindent 14 }}
              {{- end }}
  volumeClaimTemplates:
    {{- include "grapevine.claim" (list "data" .Values.storage) | nindent 4 }}
{{- end }}
