description: Every fifth peer is slow; nobody may take it for dead.
duration: 10m
network:
  latency: 20ms
  jitter: 10ms
  node-bandwidth: 100Mbit
blocks:
  bytes: 10KB
  every: 5s
peers:
  slow: 20%
  slow-task: 2ms
  verification: 100us
