description: A hundred organisations, of each of which the others know one peer; for ten thousand peers.
duration: 10m
quiet: 30s
network:
  latency: 20ms
  jitter: 10ms
  node-bandwidth: 100Mbit
  link-bandwidth: 100Mbit
blocks:
  bytes: 100KB
  every: 10s
peers:
  organisations: 100
  external: 1
  joining: 10s
  verification: 100us
