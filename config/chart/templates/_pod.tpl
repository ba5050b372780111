{{/* The template of the peers' pods. Any change of it restarts them, so it must not depend on "maintenance" or "updates". */}}
{{- define "grapevine.peerPod" }}
{{- $name := .Release.Name }}
{{- $backups := .Values.backups }}
{{- $values := include "grapevine.values" . | fromYaml }}
{{- $scheme := include "grapevine.operationsScheme" . }}
metadata:
  labels: {{ merge (include "grapevine.peerLabels" . | fromYaml) .Values.podLabels | toJson }}
  annotations: {{ merge (dict "checksum/config" (include "grapevine.core" . | sha256sum) "kubectl.kubernetes.io/default-container" "peer") .Values.podAnnotations | toJson }}
spec:
  {{- include "grapevine.pod" . | nindent 2 }}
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
        matchLabels: {{- include "grapevine.peerLabels" $ | nindent 10 }}
    {{- end }}
  initContainers:
    - name: first-identity
      {{- include "grapevine.mirror" . | nindent 6 }}
      resources: {{ toJson .Values.resources }}
  containers:
    - name: peer
      {{- include "grapevine.container" . | nindent 6 }}
      args: [kubernetes, run, --config=/etc/grapevine/core.yaml, "--maintenance-file=/run/maintenance/$(ORDINAL)"]
      env:
        {{- include "grapevine.ordinalVariable" . | nindent 8 }}
        {{- $overridden := list }}
        {{- range .Values.env }}
        {{- $overridden = append $overridden .name }}
        {{- end }}
        {{- range include "grapevine.peerVariables" . | fromYamlArray }}
        {{- if not (has .name $overridden) }}
        - {{ toJson . }}
        {{- end }}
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
        - {name: maintenance, mountPath: /run/maintenance, readOnly: true}
        - {name: tmp, mountPath: /tmp}
        {{- if $backups.enabled }}
        - {name: backups, mountPath: /var/backups}
        {{- end }}
        {{- range .Values.volumeMounts }}
        - {{ toJson . }}
        {{- end }}
    - name: identity
      {{- include "grapevine.mirror" . | nindent 6 }}
        - --watch
      resources: {{ toJson $values.identityResources }}
  volumes:
    - {name: config, configMap: {name: {{ $name }}-config}}
    - {name: channels, configMap: {name: {{ $name }}-channels, optional: true}}
    - {name: chaincodes, secret: {secretName: {{ $name }}-chaincodes, optional: true, defaultMode: 288}}
    - {name: maintenance, configMap: {name: {{ $name }}-maintenance, optional: true}}
    - {name: identity, emptyDir: {medium: Memory}}
    - {name: tmp, emptyDir: {}}
    {{- if and $backups.enabled $backups.sharedClaim }}
    - {name: backups, persistentVolumeClaim: {claimName: {{ quote $backups.sharedClaim }}}}
    {{- end }}
    {{- range .Values.volumes }}
    - {{ toJson . }}
    {{- end }}
    # The pods share one template, so each has all identities. The peer gets a copy of its own, because a subPath would not follow a renewal.
    - name: all-identities
      projected:
        defaultMode: 288 # 0440
        sources:
          {{- range until (int .Values.maxReplicas) }}
          {{- include "grapevine.identitySources" (list (printf "%s-%d" $name .) $name) | nindent 10 }}
          {{- end }}
{{- end }}

{{/* Kubernetes does not merge a repeated variable, so the value "env" removes these. They must therefore refer to no variable but ORDINAL. */}}
{{- define "grapevine.peerVariables" }}
{{- $name := .Release.Name }}
{{- $id := printf "%s-$(ORDINAL)" $name }}
{{- $backups := .Values.backups }}
{{- $seed := (include "grapevine.values" . | fromYaml).setup.backup }}
{{- if and (not $seed) $backups.enabled }}
{{- $seed = printf "/var/backups/%s-%s" $name (empty $backups.sharedClaim | ternary "{ordinal}" "0") }}
{{- end }}
{{- $address := printf "%s:7051" (include "grapevine.host" (list . "$(ORDINAL)")) }}
- {name: CORE_PEER_ID, value: "{{ $id }}"}
- {name: CORE_PEER_ADDRESS, value: {{ quote $address }}}
- {name: CORE_PEER_GOSSIP_EXTERNALENDPOINT, value: {{ .Values.external.address | replace "{ordinal}" "$(ORDINAL)" | default $address | quote }}}
{{- include "grapevine.identityVariables" (list . $id) | nindent 0 }}
- {name: CORE_PEER_TLS_CERT_FILE, value: "/run/identity/{{ $id }}-tls/tls.crt"}
- {name: CORE_PEER_TLS_KEY_FILE, value: "/run/identity/{{ $id }}-tls/tls.key"}
- {name: CORE_PEER_TLS_CLIENTROOTCAS_FILES, value: "/run/identity/{{ $id }}-tls/ca.crt"}
- {name: CORE_PEER_RENEWAL_TURN, value: "$(ORDINAL)"}
- {name: CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG, value: '{"peername": "{{ $id }}"}'}
{{- if $backups.enabled }}
- {name: CORE_LEDGER_BACKUPS_ROOTDIR, value: "/var/backups/{{ $id }}"}
{{- end }}
{{- if and $seed (ne $seed "none") }}
- {name: CORE_PEER_SETUP_BACKUP, value: {{ $seed | replace "{ordinal}" "$(ORDINAL)" | quote }}}
{{- end }}
{{- with .Values.zone }}
- {name: CORE_PEER_GOSSIP_ZONE, value: {{ quote . }}}
{{- end }}
{{- with ((.Values.resources).limits).cpu }}
{{- $cpu := toString . }}
{{- if le (mulf (trimSuffix "m" $cpu) (hasSuffix "m" $cpu | ternary 1 1000)) 500.0 }}
# The optimising compiler would take so much of the quota that a new peer stalls for seconds.
- {name: JAVA_TOOL_OPTIONS, value: "-XX:TieredStopAtLevel=1"}
{{- end }}
{{- end }}
{{- end }}

{{- define "grapevine.podChecksum" -}}
{{ include "grapevine.peerPod" . | fromYaml | toJson | sha256sum }}
{{- end }}

{{- define "grapevine.ordinalVariable" -}}
- name: ORDINAL
  valueFrom:
    fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
{{- end }}

{{/* A container that copies its pod's identity. It shares no other volume with the peer, and opens no port. It ends with its arguments. */}}
{{- define "grapevine.mirror" -}}
{{ include "grapevine.container" . }}
env: {{- include "grapevine.ordinalVariable" . | nindent 2 }}
  # The optimising compiler could take more memory than the container has.
  - {name: JAVA_TOOL_OPTIONS, value: "-XX:TieredStopAtLevel=1"}
volumeMounts:
  - {name: all-identities, mountPath: /run/identities, readOnly: true}
  - {name: identity, mountPath: /run/identity}
args:
  - kubernetes
  - mirror
  - --input=/run/identities
  - --output=/run/identity
  - {{ .Release.Name }}-$(ORDINAL)-enrollment
  - {{ .Release.Name }}-$(ORDINAL)-tls
{{- end }}
