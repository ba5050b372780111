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

  - name: validation stops, and verdicts differ
    interval: 1m
    input_series:
      - {series: 'ledger_validation_stopped{job="peers", instance="a", channel="lab"}', values: 0 0 1}
      - {series: 'ledger_verdict_differences{job="peers", instance="a", channel="lab"}', values: 0 0 1}
    alert_rule_test:
      - eval_time: 1m
        alertname: ValidationStopped
      - eval_time: 1m
        alertname: VerdictsDiffer
      - eval_time: 2m
        alertname: ValidationStopped
        exp_alerts:
          - exp_labels: {job: peers, instance: a, channel: lab, severity: critical}
            exp_annotations: {summary: "a only replicates lab; its log says why"}
      - eval_time: 2m
        alertname: VerdictsDiffer
        exp_alerts:
          - exp_labels: {job: peers, instance: a, channel: lab, severity: critical}
            exp_annotations: {summary: "a and another peer disagree about transactions in lab"}

  - name: damage is found, and then repaired
    interval: 1m
    input_series:
      - {series: 'ledger_damaged{job="peers", instance="a", channel="lab"}', values: 0 1 0}
    alert_rule_test:
      - eval_time: 1m
        alertname: LedgerDamaged
        exp_alerts:
          - exp_labels: {job: peers, instance: a, channel: lab, severity: critical}
            exp_annotations: {summary: "a has found damage in the files of lab"}
      - eval_time: 2m
        alertname: LedgerDamaged

  - name: the archive fails for longer than a restart of its store takes
    interval: 1m
    input_series:
      - {series: 'ledger_condition{job="peers", instance="a", channel="lab", condition="archive_failing"}', values: 1x6}
    alert_rule_test:
      - eval_time: 2m
        alertname: ArchiveFailing
      - eval_time: 6m
        alertname: ArchiveFailing
        exp_alerts:
          - exp_labels: {job: peers, instance: a, channel: lab, condition: archive_failing, severity: warning}
            exp_annotations: {summary: "a cannot read or write the archive of lab"}

  - name: one organisation differs, then a second one, until the ledger is repaired
    interval: 1m
    input_series:
      - {series: 'ledger_organisation_differs{job="peers", instance="a", channel="lab", organisation="Org2MSP"}', values: 0 1 1 0}
      - {series: 'ledger_forked{job="peers", instance="a", channel="lab"}', values: 0 0 1 0}
    alert_rule_test:
      - eval_time: 1m
        alertname: OrganisationDiffers
        exp_alerts:
          - exp_labels: {job: peers, instance: a, channel: lab, organisation: Org2MSP, severity: critical}
            exp_annotations: {summary: "a and a peer of Org2MSP have different validation results in lab"}
      - eval_time: 1m
        alertname: LedgerForked
      - eval_time: 2m
        alertname: LedgerForked
        exp_alerts:
          - exp_labels: {job: peers, instance: a, channel: lab, severity: critical}
            exp_annotations: {summary: "a has forked from two other organisations in lab"}
      - eval_time: 3m
        alertname: LedgerForked
      - eval_time: 3m
        alertname: OrganisationDiffers

  - name: one leader gets no blocks; another is catching up
    interval: 1m
    input_series:
      - {series: 'deliver_client_orderers_ahead{job="peers", instance="cut", channel="lab"}', values: 3x6}
      - {series: 'deliver_client_blocks_received{job="peers", instance="cut", channel="lab"}', values: 9x6}
      - {series: 'deliver_client_orderers_ahead{job="peers", instance="busy", channel="lab"}', values: 3x6}
      - {series: 'deliver_client_blocks_received{job="peers", instance="busy", channel="lab"}', values: 9+9x6}
    alert_rule_test:
      - eval_time: 5m
        alertname: OrderersWithholdBlocks
        exp_alerts:
          - exp_labels: {job: peers, instance: cut, channel: lab, severity: warning}
            exp_annotations: {summary: "no orderer sends cut the blocks that lab has"}

  - name: private data stays missing
    interval: 1m
    input_series:
      - {series: 'privdata_missing_oldest_seconds{job="peers", instance="a", channel="lab"}', values: 0+60x20}
    alert_rule_test:
      - eval_time: 15m
        alertname: PrivateDataMissing
      - eval_time: 16m
        alertname: PrivateDataMissing
        exp_alerts:
          - exp_labels: {job: peers, instance: a, channel: lab, severity: warning}
            exp_annotations: {summary: "a has lacked private data of lab for over 15 minutes"}

  - name: one certificate ends in 27 days, another in 29
    interval: 1m
    input_series:
      - {series: 'certificate_expiration_timestamp_seconds{job="peers", instance="a", certificate="enrollment"}', values: 2332800x1}
      - {series: 'certificate_expiration_timestamp_seconds{job="peers", instance="a", certificate="server-tls"}', values: 2505600x1}
    alert_rule_test:
      - eval_time: 1m
        alertname: CertificateEndsSoon
        exp_alerts:
          - exp_labels: {job: peers, instance: a, certificate: enrollment, severity: warning}
            exp_annotations: {summary: "the enrollment certificate of a expires within four weeks"}

  - name: a fault is reported for an hour
    interval: 1m
    input_series:
      - {series: 'node_broken_invariants{job="peers", instance="a"}', values: 0 1x70}
    alert_rule_test:
      - eval_time: 2m
        alertname: ProgramFault
        exp_alerts:
          - exp_labels: {job: peers, instance: a, severity: warning}
            exp_annotations: {summary: "a has had an internal error; its log has the details"}
      - eval_time: 70m
        alertname: ProgramFault
