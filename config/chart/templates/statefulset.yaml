{{- if gt (int .Values.replicas) (int .Values.maxReplicas) }}
{{- fail "replicas exceeds maxReplicas; raise maxReplicas too, which rolls the pods" }}
{{- end }}
{{- $name := .Release.Name }}
{{- $backups := .Values.backups }}
{{- $address := printf "%s:7051" (include "grapevine.host" (list . "$(ORDINAL)")) }}
{{- $scheme := include "grapevine.operationsScheme" . }}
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
  selector:
    matchLabels: {{- include "grapevine.peerLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{ merge (include "grapevine.peerLabels" . | fromYaml) .Values.podLabels | toJson }}
      annotations: {{ merge (dict "checksum/config" (include "grapevine.core" . | sha256sum)) .Values.podAnnotations | toJson }}
    spec:
      {{- include "grapevine.pod" . | nindent 6 }}
      serviceAccountName: {{ quote .Values.serviceAccountName }}
      priorityClassName: {{ quote .Values.priorityClassName }}
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      affinity: {{ toJson .Values.affinity }}
      topologySpreadConstraints:
        {{- range .Values.spread.topologyKeys }}
        - topologyKey: {{ . }}
          maxSkew: 1
          whenUnsatisfiable: {{ $.Values.spread.whenUnsatisfiable }}
          labelSelector:
            matchLabels: {{- include "grapevine.peerLabels" $ | nindent 14 }}
        {{- end }}
      containers:
        - name: peer
          {{- include "grapevine.container" . | nindent 10 }}
          args: [node, start, --config, /etc/grapevine/core.yaml]
          env:
            - name: ORDINAL
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            - {name: CORE_PEER_ID, value: "{{ $name }}-$(ORDINAL)"}
            - {name: CORE_PEER_ADDRESS, value: {{ quote $address }}}
            - {name: CORE_PEER_GOSSIP_EXTERNALENDPOINT, value: {{ .Values.external.address | replace "{ordinal}" "$(ORDINAL)" | default $address | quote }}}
            {{- include "grapevine.identityVariables" (list . "$(CORE_PEER_ID)") | nindent 12 }}
            - {name: CORE_PEER_TLS_CERT_FILE, value: "$(CORE_PEER_TLS_CLIENTCERT_FILE)"}
            - {name: CORE_PEER_TLS_KEY_FILE, value: "$(CORE_PEER_TLS_CLIENTKEY_FILE)"}
            - {name: CORE_PEER_TLS_CLIENTROOTCAS_FILES, value: "$(CORE_PEER_TLS_ROOTCERT_FILE)"}
            - {name: CORE_PEER_RENEWAL_TURN, value: "$(ORDINAL)"}
            - {name: CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG, value: '{"peername": "$(CORE_PEER_ID)"}'}
            {{- if $backups.enabled }}
            - {name: CORE_LEDGER_BACKUPS_ROOTDIR, value: "/var/backups/$(CORE_PEER_ID)"}
            - {name: CORE_PEER_SETUP_BACKUP, value: "/var/backups/{{ $name }}-{{ if $backups.sharedClaim }}0{{ else }}$(ORDINAL){{ end }}"}
            {{- end }}
            {{- range .Values.env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - {name: peer, containerPort: 7051}
            - {name: operations, containerPort: 9443}
          startupProbe: {httpGet: {path: /livez, port: operations, scheme: {{ $scheme }}}, periodSeconds: 2, timeoutSeconds: 8, failureThreshold: {{ mul 30 .Values.startupMinutes }}}
          livenessProbe: {httpGet: {path: /livez, port: operations, scheme: {{ $scheme }}}, periodSeconds: 10, timeoutSeconds: 8, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: operations, scheme: {{ $scheme }}}, periodSeconds: 1, timeoutSeconds: 5, failureThreshold: 2}
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/grapevine}
            - {name: config, mountPath: /etc/grapevine, readOnly: true}
            - {name: identity, mountPath: /run/identity, readOnly: true}
            - {name: channels, mountPath: /run/channels, readOnly: true}
            - {name: chaincodes, mountPath: /run/chaincodes, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- if $backups.enabled }}
            - {name: backups, mountPath: /var/backups}
            {{- end }}
            {{- range .Values.volumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - {name: config, configMap: {name: {{ $name }}-config}}
        - {name: channels, configMap: {name: {{ $name }}-channels, optional: true}}
        - {name: chaincodes, secret: {secretName: {{ $name }}-chaincodes, optional: true, defaultMode: 288}}
        - {name: tmp, emptyDir: {}}
        {{- if and $backups.enabled $backups.sharedClaim }}
        - {name: backups, persistentVolumeClaim: {claimName: {{ quote $backups.sharedClaim }}}}
        {{- end }}
        {{- range .Values.volumes }}
        - {{ toJson . }}
        {{- end }}
        # The pods share one template, so each mounts all identities. A subPath would not follow a renewal.
        - name: identity
          projected:
            defaultMode: 288 # 0440
            sources:
              {{- range until (int .Values.maxReplicas) }}
              {{- include "grapevine.identitySources" (list (printf "%s-%d" $name .) (printf "%s-msp" $name)) | nindent 14 }}
              {{- end }}
  volumeClaimTemplates:
    {{- include "grapevine.claim" (list "data" .Values.storage) | nindent 4 }}
    {{- if and $backups.enabled (not $backups.sharedClaim) }}
    {{- include "grapevine.claim" (list "backups" $backups) | nindent 4 }}
    {{- end }}
