{{/* Refuses the combinations of values that cannot work. */}}
{{- define "grapevine.checkValues" }}
{{- if gt (int .Values.replicas) (int .Values.maxReplicas) }}
  {{- fail "replicas exceeds maxReplicas; raise maxReplicas too, which rolls the pods" }}
{{- end }}
{{- $maintenance := (include "grapevine.values" . | fromYaml).maintenance }}
{{- if and (ne $maintenance "none") (ge (int $maintenance) (int .Values.replicas)) }}
  {{- fail (printf "maintenance names pod %s, which does not exist; give a number below replicas, or none" $maintenance) }}
{{- end }}
{{- if and (eq (include "grapevine.operationsScheme" .) "HTTPS") (dig "operations" "tls" "clientAuthRequired" false .Values.config) }}
  {{- fail "the probes have no client certificate, so remove operations.tls.clientAuthRequired; the metrics and the status page require one anyway" }}
{{- end }}
{{- $isAdvertised := or .Values.external.address (toJson .Values.env | contains "CORE_PEER_GOSSIP_EXTERNALENDPOINT") }}
{{- if and .Values.external.serviceType (not $isAdvertised) }}
  {{- /* A release that already has such Services can still be upgraded. */}}
  {{- if not (lookup "v1" "Service" .Release.Namespace (printf "%s-0-external" .Release.Name)) }}
    {{- fail "external.address is missing, so the peers would advertise their addresses within the cluster; set it, or remove external.serviceType" }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Refuses an upgrade that would harm the running peers. Helm has changed nothing by then. */}}
{{- define "grapevine.checkUpgrade" }}
{{- $running := include "grapevine.running" . | fromYaml }}
{{- with $running.claims }}
  {{- if ne (has "backups" .) (and $.Values.backups.enabled (empty $.Values.backups.sharedClaim)) }}
    {{- fail "Kubernetes cannot add or remove a StatefulSet's volume claim; follow 'Enable backups later' in docs/operate/kubernetes-changes.md" }}
  {{- end }}
{{- end }}
{{- include "grapevine.keepOneReady" (list . $running.pods) }}
{{- end }}

{{/*
The controller replaces the outdated pods from the highest number down. It waits for the pods above, and never looks at those below.
So only its first deletion can hit the last ready pod. A single peer has to restart some time, so it is only kept from being scaled away.
*/}}
{{- define "grapevine.keepOneReady" }}
{{- $root := first . }}
{{- $pods := last . }}
{{- $values := include "grapevine.values" $root | fromYaml }}
{{- $replicas := int $root.Values.replicas }}
{{- $checksum := include "grapevine.podChecksum" $root }}
{{- $isReached := eq $values.updates.strategy "RollingUpdate" }}
{{- $survives := eq $replicas 0 }}
{{- range until $replicas | reverse | toStrings }}
  {{- $pod := get $pods . | default (dict "ready" false "checksum" "") }}
  {{- $isCurrent := eq $pod.checksum $checksum }}
  {{- $stops := or (and $isReached (not $isCurrent)) (eq . $values.maintenance) }}
  {{- $survives = or $survives (and $pod.ready (or (not $stops) (eq $replicas 1))) }}
  {{- $isReached = and $isReached $isCurrent $pod.ready }}
{{- end }}
{{- range $ordinal, $pod := $pods }}
  {{- if and $pod.ready (not $survives) }}
    {{- fail (printf "this upgrade would stop %s-%s and leave no peer ready; repair another pod first, with updates.strategy=OnDelete if it needs this change, or accept the outage with updates.check=false" $root.Release.Name $ordinal) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The names of the StatefulSet's claims, and the peers' pods by their numbers. "helm template" finds none. */}}
{{- define "grapevine.running" }}
{{- $claims := list }}
{{- $pods := dict }}
{{- if and .Release.IsUpgrade (include "grapevine.values" . | fromYaml).updates.check }}
  {{- range lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name | dig "spec" "volumeClaimTemplates" list }}
    {{- $claims = append $claims .metadata.name }}
  {{- end }}
  {{- range (lookup "v1" "Pod" .Release.Namespace "").items }}
    {{- $ordinal := dig "metadata" "labels" "apps.kubernetes.io/pod-index" "" . }}
    {{- if and (eq .metadata.name (printf "%s-%s" $.Release.Name $ordinal)) (not .metadata.deletionTimestamp) }}
      {{- $pod := dict "ready" false "checksum" (dig "metadata" "annotations" "checksum/pod" "" .) }}
      {{- range dig "status" "conditions" list . }}
        {{- if eq .type "Ready" }}{{ $_ := set $pod "ready" (eq .status "True") }}{{ end }}
      {{- end }}
      {{- $_ := set $pod "hasBackups" (toJson .spec.volumes | contains (printf "\"backups-%s\"" .metadata.name)) }}
      {{- $_ := set $pods $ordinal $pod }}
    {{- end }}
  {{- end }}
{{- end }}
{{- dict "claims" $claims "pods" $pods | toYaml }}
{{- end }}
