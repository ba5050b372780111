description: A third of the peers is cut off from all others, and then no longer.
duration: 120s
quiet: 90s
network:
  latency: 20ms
  jitter: 10ms
  node-bandwidth: 100Mbit
blocks:
  bytes: 100KB
  every: 1s
peers:
  verification: 100us
faults:
  - at: 20s
    partition: 33%
    for: 60s
  - at: 20s
    cut-off: 33%
    for: 60s
