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
      - alert: ValidationStopped
        expr: ledger_validation_stopped == 1
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} only replicates {{ $labels.channel }}; its log says why"}
      - alert: LedgerDamaged
        expr: ledger_damaged == 1
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has found damage in the files of {{ $labels.channel }}"}
      - alert: ArchiveFailing
        expr: ledger_condition{condition="archive_failing"} == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot read or write the archive of {{ $labels.channel }}"}
      - alert: LedgerForked
        expr: ledger_forked == 1
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has forked from two other organisations in {{ $labels.channel }}"}
      - alert: OrganisationDiffers
        expr: ledger_organisation_differs == 1
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} and a peer of {{ $labels.organisation }} have different validation results in {{ $labels.channel }}"}
      - alert: VerdictsDiffer
        expr: ledger_verdict_differences > 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} and another peer disagree about transactions in {{ $labels.channel }}"}
      - alert: OrderersWithholdBlocks
        expr: deliver_client_orderers_ahead > 0 and changes(deliver_client_blocks_received[2m]) == 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "no orderer sends {{ $labels.instance }} the blocks that {{ $labels.channel }} has"}
      - alert: PrivateDataMissing
        expr: privdata_missing_oldest_seconds > 900
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has lacked private data of {{ $labels.channel }} for over 15 minutes"}
      - alert: CertificateEndsSoon
        expr: certificate_expiration_timestamp_seconds - time() < 28 * 86400
        labels: {severity: warning}
        annotations: {summary: "the {{ $labels.certificate }} certificate of {{ $labels.instance }} expires within four weeks"}
      - alert: ProgramFault
        expr: increase(node_broken_invariants[1h]) > 0
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has had an internal error; its log has the details"}
