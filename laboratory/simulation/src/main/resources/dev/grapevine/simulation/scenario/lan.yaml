description: A local network without faults.
duration: 60s
network:
  latency: 500us
  jitter: 250us
  node-bandwidth: 1Gbit
blocks:
  bytes: 100KB
  every: 500ms
peers:
  verification: 100us
