# What both peers have in common; compose.yaml has the rest as variables.
peer:
  listenAddress: 0.0.0.0:7051
  fileSystemPath: /var/lib/grapevine
  tls: {enabled: true}
  gossip:
    useLeaderElection: true
    state: {enabled: true}
  # If Go peers follow these peers without an election, set blockGossipEnabled to true.
  deliveryclient: {detectStaticFollowers: false}
operations: {listenAddress: "0.0.0.0:9443"}
metrics: {provider: prometheus}
