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

  - name: one pod is pending, all are pending, or none is ready; a release that was scaled down is well
    interval: 1m
    input_series:
      - {series: 'job:peers:expected{job="one-pending-peers"}', values: 2x10}
      - {series: 'up{job="one-pending-peers", instance="0"}', values: 1x10}
      - {series: 'node_ready{job="one-pending-peers", instance="0"}', values: 1x10}
      - {series: 'job:peers:expected{job="all-pending-peers"}', values: 2x10}
      - {series: 'job:peers:expected{job="no-peers"}', values: 0x10}
      - {series: 'job:peers:expected{job="scaled-peers"}', values: 2 1x9}
      - {series: 'up{job="scaled-peers", instance="0"}', values: 1x10}
      - {series: 'up{job="scaled-peers", instance="1"}', values: 1 stale}
      - {series: 'node_ready{job="scaled-peers", instance="0"}', values: 1x10}
      - {series: 'node_ready{job="unready-peers", instance="0"}', values: 0x10}
      - {series: 'node_ready{job="serving-peers", instance="0"}', values: 0x10}
      - {series: 'node_ready{job="serving-peers", instance="1"}', values: 1x10}
    alert_rule_test:
      - eval_time: 8m
        alertname: PeersAbsent
        exp_alerts:
          - exp_labels: {job: one-pending-peers, severity: critical}
            exp_annotations: {summary: "Prometheus finds too few peers of one-pending-peers"}
          - exp_labels: {job: all-pending-peers, severity: critical}
            exp_annotations: {summary: "Prometheus finds too few peers of all-pending-peers"}
      - eval_time: 8m
        alertname: NoPeerReady
        exp_alerts:
          - exp_labels: {job: all-pending-peers, severity: critical}
            exp_annotations: {summary: "No Grapevine peer of all-pending-peers is ready"}
          - exp_labels: {job: unready-peers, severity: critical}
            exp_annotations: {summary: "No Grapevine peer of unready-peers is ready"}

  - name: one peer stays unready, and one only starts slowly
    interval: 1m
    input_series:
      - {series: 'node_ready{job="peers", instance="stuck"}', values: 1 0x7}
      - {series: 'node_ready{job="peers", instance="starts"}', values: 1 1 1 0x3 1}
    alert_rule_test:
      - eval_time: 6m
        alertname: PeerUnready
        exp_alerts:
          - exp_labels: {job: peers, instance: stuck, severity: critical}
            exp_annotations: {summary: "stuck is not ready"}

  - name: there is no peer at all, and no expected number
    interval: 1m
    input_series:
      - {series: 'up{job="web", instance="web"}', values: 1x10}
    promql_expr_test:
      - eval_time: 8m
        expr: ALERTS
        exp_samples:
          - {labels: 'ALERTS{alertname="PeersAbsent", alertstate="firing", severity="critical"}', value: 1}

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
