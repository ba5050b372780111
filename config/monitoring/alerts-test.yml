# promtool test rules alerts-test.yml
rule_files: [alerts.yml]
tests:
  - name: a peer is down, but not one that restarts, nor what is no peer
    interval: 1m
    input_series:
      - {series: 'up{job="peers", instance="down"}', values: 1 0x5}
      - {series: 'up{job="peers", instance="restarts"}', values: 1 1 1 0 0 1}
      - {series: 'up{job="web", instance="web"}', values: 0x5}
    alert_rule_test:
      - eval_time: 4m
        alertname: PeerDown
        exp_alerts:
          - exp_labels: {job: peers, instance: down, severity: critical}
            exp_annotations: {summary: "down does not respond"}

  - name: one peer is stuck and one is slow; one that is a block late is well
    interval: 1m
    input_series:
      - {series: 'ledger_blockchain_height{job="peers", instance="ahead", channel="lab"}', values: 100+20x30}
      - {series: 'ledger_blockchain_height{job="peers", instance="late", channel="lab"}', values: 99+20x30}
      - {series: 'ledger_blockchain_height{job="peers", instance="slow", channel="lab"}', values: 100+10x30}
      - {series: 'ledger_blockchain_height{job="peers", instance="stuck", channel="lab"}', values: 100+20x18 460x12}
    alert_rule_test:
      - eval_time: 28m
        alertname: PeerStandsStill
        exp_alerts:
          - exp_labels: {job: peers, instance: stuck, channel: lab, severity: critical}
            exp_annotations: {summary: "stuck commits nothing in lab, although other peers are ahead"}
      - eval_time: 28m
        alertname: PeerBehind
        exp_alerts:
          - exp_labels: {job: peers, instance: slow, channel: lab, severity: warning}
            exp_annotations: {summary: "slow is 280 blocks behind in lab"}

  - name: an idle channel is well, whatever the height of another
    interval: 1m
    input_series:
      - {series: 'ledger_blockchain_height{job="peers", instance="a", channel="lab"}', values: 7x20}
      - {series: 'ledger_blockchain_height{job="peers", instance="b", channel="lab"}', values: 7x20}
      - {series: 'ledger_blockchain_height{job="peers", instance="a", channel="busy"}', values: 500+9x20}
    alert_rule_test:
      - eval_time: 20m
        alertname: PeerStandsStill
      - eval_time: 20m
        alertname: PeerBehind

  - name: commits are slow
    interval: 1m
    input_series:
      - {series: 'gossip_state_commit_duration_bucket{job="peers", instance="slow", channel="lab", le="1"}', values: 0x20}
      - {series: 'gossip_state_commit_duration_bucket{job="peers", instance="slow", channel="lab", le="5"}', values: 0+9x20}
      - {series: 'gossip_state_commit_duration_bucket{job="peers", instance="slow", channel="lab", le="+Inf"}', values: 0+9x20}
      - {series: 'gossip_state_commit_duration_bucket{job="peers", instance="fast", channel="lab", le="1"}', values: 0+9x20}
      - {series: 'gossip_state_commit_duration_bucket{job="peers", instance="fast", channel="lab", le="+Inf"}', values: 0+9x20}
    alert_rule_test:
      - eval_time: 15m
        alertname: CommitsSlow
        exp_alerts:
          - exp_labels: {job: peers, instance: slow, channel: lab, severity: warning}
            exp_annotations: {summary: "slow takes over 2 s to commit blocks of lab"}

  - name: a quarter of the transactions conflict in one channel, a tenth in another
    interval: 1m
    input_series:
      - {series: 'ledger_transaction_count{job="peers", instance="a", channel="lab", validation_code="VALID"}', values: 0+75x20}
      - {series: 'ledger_transaction_count{job="peers", instance="a", channel="lab", validation_code="MVCC_READ_CONFLICT"}', values: 0+25x20}
      - {series: 'ledger_transaction_count{job="peers", instance="a", channel="calm", validation_code="VALID"}', values: 0+90x20}
      - {series: 'ledger_transaction_count{job="peers", instance="a", channel="calm", validation_code="MVCC_READ_CONFLICT"}', values: 0+10x20}
    alert_rule_test:
      - eval_time: 20m
        alertname: TransactionsInvalid
        exp_alerts:
          - exp_labels: {job: peers, channel: lab, severity: warning}
            exp_annotations: {summary: "25% of the transactions in lab are invalid"}

  - name: one chaincode is away for good, another for a moment
    interval: 1m
    input_series:
      - {series: 'chaincode_launch_duration_count{success="false", job="peers", instance="a", chaincode="gone"}', values: 0+1x20}
      - {series: 'chaincode_launch_duration_count{success="false", job="peers", instance="a", chaincode="back"}', values: 0x5 1x15}
    alert_rule_test:
      - eval_time: 12m
        alertname: ChaincodeUnreachable
        exp_alerts:
          - exp_labels: {job: peers, instance: a, chaincode: gone, success: "false", severity: warning}
            exp_annotations: {summary: "a cannot reach the chaincode gone"}

  - name: verdicts differ
    interval: 1m
    input_series:
      - {series: 'node_finding{job="peers", instance="a", finding="sender_results_differ", severity="warning", channel="lab"}', values: 0 1}
    alert_rule_test:
      - {eval_time: 0m, alertname: VerdictsDiffer}
      - eval_time: 1m
        alertname: VerdictsDiffer
        exp_alerts:
          - exp_labels: {job: peers, instance: a, channel: lab, severity: critical}
            exp_annotations: {summary: "a and another peer disagree about transactions in lab"}

  - name: findings last for seven minutes; a note raises no alert
    interval: 1m
    input_series:
      - {series: 'node_finding{job="peers", instance="a", finding="damaged", severity="critical", channel="lab"}', values: 1x6 0}
      - {series: 'node_finding{job="peers", instance="a", finding="ordering_unavailable", severity="error", channel="lab"}', values: 1x6 0}
      - {series: 'node_finding{job="peers", instance="a", finding="certificate_expiring", severity="warning"}', values: 1x6 0}
      - {series: 'node_finding{job="peers", instance="a", finding="catching_up", severity="note", channel="lab"}', values: 1x6 0}
    alert_rule_test:
      - eval_time: 6m
        alertname: PeerUnfit
        exp_alerts:
          - exp_labels: {job: peers, instance: a, finding: damaged, channel: lab, severity: critical}
            exp_annotations: {summary: "a reports damaged in lab"}
      - {eval_time: 7m, alertname: PeerUnfit}
      - eval_time: 6m
        alertname: PeerError
        exp_alerts:
          - exp_labels: {job: peers, instance: a, finding: ordering_unavailable, channel: lab, severity: critical}
            exp_annotations: {summary: "a reports ordering_unavailable in lab"}
      - {eval_time: 7m, alertname: PeerError}
      - eval_time: 6m
        alertname: PeerWarning
        exp_alerts:
          - exp_labels: {job: peers, instance: a, finding: certificate_expiring, severity: warning}
            exp_annotations: {summary: "a reports certificate_expiring"}
      - {eval_time: 7m, alertname: PeerWarning}
