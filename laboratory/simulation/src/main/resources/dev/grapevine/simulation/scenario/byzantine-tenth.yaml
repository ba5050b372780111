description: Every tenth peer forges, replays, withholds, lies and floods.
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
  byzantine: 10%
  behaviours: [forge, replay, withhold, lie, flood]
  verification: 100us
