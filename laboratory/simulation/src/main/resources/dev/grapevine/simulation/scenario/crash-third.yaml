description: 30 % of the peers crash at once, and come back after a while.
duration: 120s
quiet: 60s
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
    crash: 30%
    for: 60s
