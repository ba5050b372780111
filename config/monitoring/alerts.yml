# Alerts for the peers of a Fabric network. docs/operate/monitoring.md says what to do about each; alerts-test.yml has their tests.
groups:
  # Fabric's metrics: these hold for Go peers too.
  - name: fabric-peers
    rules:
      - alert: PeerDown
        expr: up{job=~".*peer.*"} == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} does not respond"}
      # A pending pod is no target. The Helm chart records how many peers its job should have.
      - alert: PeersAbsent
        expr: |
          job:peers:expected > 0 unless on (job) count by (job) (up) >= on (job) job:peers:expected
            or absent(up{job=~".*peer.*"}) and absent(job:peers:expected)
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "Prometheus finds {{ with $labels.job }}too few peers of {{ . }}{{ else }}no peer{{ end }}"}
      - alert: PeerStandsStill
        expr: |
          max by (job, channel) (ledger_blockchain_height) - on (job, channel) group_right () ledger_blockchain_height > 0
            and changes(ledger_blockchain_height[5m]) == 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} commits nothing in {{ $labels.channel }}, although other peers are ahead"}
      - alert: PeerBehind
        expr: max by (job, channel) (ledger_blockchain_height) - on (job, channel) group_right () ledger_blockchain_height > 100
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is {{ $value }} blocks behind in {{ $labels.channel }}"}
      - alert: CommitsSlow
        expr: histogram_quantile(0.9, rate(gossip_state_commit_duration_bucket[5m])) > 2
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} takes over 2 s to commit blocks of {{ $labels.channel }}"}
      - alert: TransactionsInvalid
        expr: |
          sum by (job, channel) (rate(ledger_transaction_count{validation_code!="VALID"}[5m]))
            / sum by (job, channel) (rate(ledger_transaction_count[5m])) > 0.2
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $value | humanizePercentage }} of the transactions in {{ $labels.channel }} are invalid"}
      - alert: ChaincodeUnreachable
        expr: rate(chaincode_launch_duration_count{success="false"}[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot reach the chaincode {{ $labels.chaincode }}"}

  # Metrics that only Grapevine has.
  - name: grapevine
    rules:
      - alert: NoPeerReady
        expr: group by (job) (node_ready or job:peers:expected > 0) unless on (job) node_ready == 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "No Grapevine peer of {{ $labels.job }} is ready"}
      # A peer whose event loop is stuck can report no finding.
      - alert: PeerUnready
        expr: node_ready == 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} is not ready"}
      - alert: PeerUnfit
        expr: node_finding{severity="critical"} == 1
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} reports {{ $labels.finding }}{{ with $labels.channel }} in {{ . }}{{ end }}"}
      - alert: PeerError
        expr: node_finding{severity="error"} == 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} reports {{ $labels.finding }}{{ with $labels.channel }} in {{ . }}{{ end }}"}
      - alert: PeerWarning
        expr: node_finding{severity="warning", finding!="sender_results_differ"} == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} reports {{ $labels.finding }}{{ with $labels.channel }} in {{ . }}{{ end }}"}
      - alert: VerdictsDiffer
        expr: max without (finding) (node_finding{finding="sender_results_differ"}) == 1
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} and another peer disagree about transactions in {{ $labels.channel }}"}
