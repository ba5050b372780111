# To begin with. Scrape all peers of one network, Grapevine and Go, under one job whose name contains "peer".
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [alerts.yml]
scrape_configs:
  - job_name: fabric-peers
    static_configs:
      - targets: ["localhost:9443", "localhost:9444"] # operations.listenAddress of each peer
