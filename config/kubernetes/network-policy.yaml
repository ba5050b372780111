# The operations port has no TLS here, so only Prometheus may reach it. The kubelet's probes need no rule.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: grapevine
  labels: {app.kubernetes.io/name: grapevine}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: grapevine}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 7051}]
    - ports: [{port: 9443}]
      from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
          podSelector:
            matchLabels: {app.kubernetes.io/name: prometheus}
