{{- /* A Job generates the development network's identities and channel, and stores them as an operator would. It keeps those that exist. */}}
{{- define "grapevine.setupMetadata" -}}
name: {{ .Release.Name }}-setup
labels: {{- include "grapevine.labels" . | nindent 2 }}
annotations:
  helm.sh/hook: pre-install
  helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}

{{- define "grapevine.setupContainer" -}}
{{ include "grapevine.smallContainer" . }}
workingDir: /tmp
volumeMounts:
  - {name: config, mountPath: /run/setup, readOnly: true}
  - {name: tmp, mountPath: /tmp}
{{- end }}

{{- if .Values.development.enabled }}
{{- $name := .Release.Name }}
{{- $orderer := include "grapevine.host" (list . "orderer") }}
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "grapevine.setupMetadata" . | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- include "grapevine.setupMetadata" . | nindent 2 }}
rules:
  - apiGroups: [""]
    resources: [secrets, configmaps]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- include "grapevine.setupMetadata" . | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-setup}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-setup, namespace: {{ quote .Release.Namespace }}}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- include "grapevine.setupMetadata" . | nindent 2 }}
data:
  crypto-config.yaml: |
    OrdererOrgs:
      - {Name: Orderer, Domain: ordering.test, EnableNodeOUs: true, Specs: [{Hostname: orderer, SANS: [{{ $orderer }}, localhost]}]}
    PeerOrgs:
      - Name: Peers
        Domain: peers.test
        EnableNodeOUs: true
        Users: {Count: 1}
        Specs:
          {{- range until (int .Values.maxReplicas) }}
          - {Hostname: peer{{ . }}, SANS: [{{ include "grapevine.host" (list $ .) }}, {{ $name }}.{{ $.Release.Namespace }}.svc, {{ $name }}, localhost]}
          {{- end }}
---
apiVersion: batch/v1
kind: Job
metadata: {{- include "grapevine.setupMetadata" . | nindent 2 }}
    helm.sh/hook-weight: "1"
spec:
  backoffLimit: 0
  template:
    spec:
      {{- include "grapevine.pod" . | nindent 6 }}
      serviceAccountName: {{ $name }}-setup
      restartPolicy: Never
      initContainers:
        - name: certificates
          {{- include "grapevine.setupContainer" . | nindent 10 }}
          args: [crypto, generate, --config=/run/setup/crypto-config.yaml, --output=.]
        - name: genesis
          {{- include "grapevine.setupContainer" . | nindent 10 }}
          args:
            - channel
            - genesis
            - --channel={{ .Values.development.channel }}
            - --batch-timeout=200ms
            - --org={{ include "grapevine.mspId" . }}=peerOrganizations/peers.test/msp,anchor={{ include "grapevine.host" (list . 0) }}:7051
            - --orderer-org=OrdererMSP=ordererOrganizations/ordering.test/msp,endpoint={{ $orderer }}:7050
      containers:
        - name: secrets
          {{- include "grapevine.setupContainer" . | nindent 10 }}
          args:
            - kubernetes
            - secrets
            - --create
            - --helm-release={{ $name }}
            - --genesis={{ .Values.development.channel }}.block
            - --member=orderer=ordererOrganizations/ordering.test/orderers/orderer.ordering.test
            - --member=admin=peerOrganizations/peers.test/users/Admin@peers.test
            - --member=user=peerOrganizations/peers.test/users/User1@peers.test
            {{- range until (int .Values.maxReplicas) }}
            - peerOrganizations/peers.test/peers/peer{{ . }}.peers.test
            {{- end }}
      volumes:
        - {name: config, configMap: {name: {{ $name }}-setup}}
        - {name: tmp, emptyDir: {}}
{{- end }}
