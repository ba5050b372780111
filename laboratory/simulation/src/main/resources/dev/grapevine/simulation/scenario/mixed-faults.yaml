description: Faults of every kind at any time, as the seed decides; then quiet.
duration: 120s
quiet: 120s
chance: 15
network:
  latency: 5ms
  jitter: 4ms
  node-bandwidth: 100Mbit
  loss: 0.5%
  duplication: 0.2%
  reordering: 0.2%
blocks:
  bytes: 2KB
  every: 1s
peers:
  organisations: 2
  byzantine: 10%
  verification: 100us
  clock-skew: 5s
  clock-drift: 100ppm
