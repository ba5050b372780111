description: Half of the peers are plain Fabric peers.
duration: 120s
network:
  latency: 500us
  jitter: 250us
  node-bandwidth: 1Gbit
blocks:
  bytes: 100KB
  every: 500ms
peers:
  fabric: 50%
  verification: 100us
