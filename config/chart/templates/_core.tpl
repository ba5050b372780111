{{- define "grapevine.coreDefaults" -}}
peer:
  listenAddress: 0.0.0.0:7051
  fileSystemPath: /var/lib/grapevine
  tls: {enabled: true}
  gossip:
    # Two are enough, and a list of all peers would roll the pods at each scaling.
    bootstrap:
      - {{ include "grapevine.host" (list . 0) }}:7051
      {{- if gt (int .Values.replicas) 1 }}
      - {{ include "grapevine.host" (list . 1) }}:7051
      {{- end }}
    useLeaderElection: true
    orgLeader: false
    state: {enabled: true}
  # If the organisation's Go peers are all static followers, set peer.deliveryclient.blockGossipEnabled to true.
  setup:
    channels: [/run/channels]
    chaincodes: [/run/chaincodes]
    snapshots: {{ prepend (include "grapevine.values" . | fromYaml).setup.snapshots "/var/lib/grapevine/join" | toJson }}
  # The readiness probe notices within 2 s, and the rest is for the nodes' proxies.
  shutdown: {delay: 5s, timeout: 10s}
  renewal:
    turns: {{ .Values.maxReplicas }}
    serviceHosts: [{{ .Release.Name }}.{{ .Release.Namespace }}.svc]
ledger:
  fabricRelease: 3.1.6
{{- if .Values.backups.enabled }}
  backups: {interval: {{ .Values.backups.interval }}, keep: {{ .Values.backups.keep }}}
{{- end }}
operations: {listenAddress: "0.0.0.0:9443"}
metrics: {provider: prometheus}
{{- end }}

{{- define "grapevine.core" -}}
{{ mergeOverwrite (include "grapevine.coreDefaults" . | fromYaml) .Values.config | toYaml }}
{{- end }}

{{- define "grapevine.operationsScheme" -}}
{{ if dig "operations" "tls" "enabled" false .Values.config }}HTTPS{{ else }}HTTP{{ end }}
{{- end }}
