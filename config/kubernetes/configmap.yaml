apiVersion: v1
kind: ConfigMap
metadata:
  name: grapevine
  labels: {app.kubernetes.io/name: grapevine}
data:
  core.yaml: |
    peer:
      # Set these four for your network. The TLS certificate must be for both addresses, and for the Service of clients.
      localMspId: Org1MSP
      address: grapevine-gossip:7051
      gossip:
        externalEndpoint: grapevine-gossip:7051 # where other organisations reach it
        bootstrap: [] # other peers of this organisation
        orgLeader: true
        state: {enabled: true}
      # If the organisation's Go peers are all static followers, set peer.deliveryclient.blockGossipEnabled to true.
      shutdown: {delay: 5s, timeout: 10s}
      listenAddress: 0.0.0.0:7051
      fileSystemPath: /var/lib/grapevine
      mspConfigPath: /run/identity/msp
      tls:
        enabled: true
        cert: {file: /run/identity/tls/server.crt}
        key: {file: /run/identity/tls/server.key}
        rootcert: {file: /run/identity/tls/ca.crt}
    ledger:
      fabricRelease: 3.1.6 # the release of Fabric that the Go peers run
    operations:
      listenAddress: 0.0.0.0:9443
    metrics:
      provider: prometheus
