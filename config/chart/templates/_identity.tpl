{{/*
The sources of a projected volume with one member's MSP and TLS directories. The arguments are the member's name and the prefix of the Secrets with its
organisation's MSP and CRLs. Each directory has the name of its Secret, so the error about a missing file names the Secret too.
Kubernetes skips the missing keys of an optional Secret. "grapevine kubernetes secrets" writes these keys.
*/}}
{{- define "grapevine.identitySources" -}}
{{- $msp := printf "%s-enrollment" (first .) }}
{{- $tls := printf "%s-tls" (first .) -}}
- secret:
    name: {{ $msp }}
    optional: true
    items:
      - {key: tls.crt, path: {{ $msp }}/signcerts/tls.crt}
      - {key: tls.key, path: {{ $msp }}/keystore/tls.key}
- secret:
    name: {{ $tls }}
    optional: true
    items:
      {{- range list "tls.crt" "tls.key" "ca.crt" }}
      - {key: {{ . }}, path: {{ $tls }}/{{ . }}}
      {{- end }}
- secret:
    name: {{ last . }}-crls
    optional: true
    items:
      - {key: crls.pem, path: {{ $msp }}/crls/kept.pem}
- secret:
    name: {{ last . }}-crls-copy
    optional: true
    items:
      - {key: crls.pem, path: {{ $msp }}/crls/copy.pem}
- secret:
    name: {{ last . }}-msp
    optional: true
    items:
      - {key: config.yaml, path: {{ $msp }}/config.yaml}
      - {key: crls.pem, path: {{ $msp }}/crls/crls.pem}
      {{- range $kind := list "cacerts" "intermediatecerts" "admincerts" "tlscacerts" "tlsintermediatecerts" }}
      {{- range until 4 }}
      - {key: {{ $kind }}-{{ . }}.pem, path: {{ $msp }}/{{ $kind }}/{{ . }}.pem}
      {{- end }}
      {{- end }}
{{- end }}

{{/* The variables with which a peer or a command acts as a member. The arguments are the root and the member's name. */}}
{{- define "grapevine.identityVariables" -}}
- {name: CORE_PEER_LOCALMSPID, value: {{ include "grapevine.mspId" (first .) | quote }}}
- {name: CORE_PEER_MSPCONFIGPATH, value: "/run/identity/{{ last . }}-enrollment"}
- {name: CORE_PEER_TLS_ROOTCERT_FILE, value: "/run/identity/{{ last . }}-tls/ca.crt"}
- {name: CORE_PEER_TLS_CLIENTCERT_FILE, value: "/run/identity/{{ last . }}-tls/tls.crt"}
- {name: CORE_PEER_TLS_CLIENTKEY_FILE, value: "/run/identity/{{ last . }}-tls/tls.key"}
{{- end }}
