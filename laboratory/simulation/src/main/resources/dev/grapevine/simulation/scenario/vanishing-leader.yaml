description: The leader and some relays are killed with their addresses, as containers are. No block may take over 3 s.
duration: 60s
quiet: 30s
blocks:
  bytes: 10KB
  every: 200ms
  within: 3s
peers:
  verification: 100us
faults:
  - {at: 10s, vanish: 1%, for: 15s}
  - {at: 35s, vanish: 20%, for: 15s}
