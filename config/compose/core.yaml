# What both peers have in common; compose.yaml has the rest as variables.
peer:
  listenAddress: 0.0.0.0:7051
  fileSystemPath: /var/lib/grapevine
  tls: {enabled: true}
  gossip:
    useLeaderElection: true
    state: {enabled: true}
  # If the organisation's Go peers are all static followers, set peer.deliveryclient.blockGossipEnabled to true.
ledger: {fabricRelease: 3.1.6} # the release of Fabric that the Go peers run
operations: {listenAddress: "0.0.0.0:9443"}
metrics: {provider: prometheus}
