description: Links of 20 ms ± 10 ms and 100 Mbit/s that lose one envelope in a hundred.
duration: 60s
network:
  latency: 20ms
  jitter: 10ms
  node-bandwidth: 100Mbit
  link-bandwidth: 100Mbit
  loss: 1%
blocks:
  bytes: 100KB
  every: 1s
peers:
  verification: 100us
