# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Prometheus alert rules. Load them with `rule_files: [/usr/share/hanse/alerts.yaml]` and name the scrape job `hanse`.
# If the job scrapes several chains, give each a `chain` label. See docs/operate/monitoring.md.
# Each `runbook` annotation names the section of the manual that explains what to do.
groups:
  - name: hanse
    rules:
      - alert: HanseNoQuorum
        expr: hanse_problem{problem="no_quorum"} == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: group {{ $labels.group }} has no quorum and cannot commit blocks"
          runbook: "docs/operate/runbooks/consensus.md#no-quorum"
      - alert: HanseStalled
        expr: hanse_undecided_seconds > 15
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: group {{ $labels.group }} has pending transactions but no new block for {{ $value }} s"
          runbook: "docs/operate/runbooks/consensus.md#stalled-group"
      - alert: HanseStopped
        expr: max by (instance, group) (hanse_problem{problem=~"halted|disk_failing"}) == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: group {{ $labels.group }} has halted, or its storage or key device is failing"
          runbook: "docs/operate/runbooks/consensus.md#halted-group"
      - alert: HanseChannelStopped
        expr: hanse_channel_problem{problem=~"no_quorum|stalled|halted|disk_failing|misconduct|key_service"} == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: Fabric channel {{ $labels.channel }} has a critical problem ({{ $labels.problem }})"
          runbook: "docs/operate/runbooks/fabric.md#stopped-channel"
      - alert: HanseChannelDiverged
        expr: hanse_channel_diverged_peers > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: the ledger of Fabric channel {{ $labels.channel }} differs from that of {{ $value }} other peer(s)"
          runbook: "docs/operate/runbooks/fabric.md#diverged-peer"
      - alert: HanseChannelTrouble
        expr: hanse_channel_problem{problem=~"behind|not_member|votes_lost|certificate"} == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} reports the Fabric problem {{ $labels.problem }}{{ with $labels.channel }} on channel {{ . }}{{ end }}"
          runbook: "docs/operate/runbooks/fabric.md#channel-problems"
      - alert: HanseDuplicateKey
        expr: hanse_problem{problem="duplicate_key"} == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} detected two processes using one node key; stop the copy immediately"
          runbook: "docs/operate/runbooks/network.md#duplicate-node-key"
      - alert: HanseMisconduct
        expr: hanse_problem{problem="misconduct"} == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} detected a Byzantine sealer in Raft group {{ $labels.group }}"
          runbook: "docs/operate/runbooks/consensus.md#misconduct"
      - alert: HanseOtherGenesis
        expr: hanse_problem{problem="other_genesis"} == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} and a peer have different genesis files for group {{ $labels.group }}"
          runbook: "docs/operate/runbooks/consensus.md#genesis-mismatch"
      - alert: HanseKeyService
        expr: hanse_problem{problem="key_service"} == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot unwrap its encryption key; do not restart it until the key service works"
          runbook: "docs/operate/runbooks/network.md#key-unavailable"
      - alert: HanseAccessControl
        expr: hanse_problem{problem="access_control"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejected a new access policy, cannot write its audit log, has lost audit records or cannot reach an identity provider"
          runbook: "docs/operate/runbooks/access.md#access-control-problem"
      - alert: HanseBackup
        expr: max by (instance) (hanse_problem{problem="backup"}) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The scheduled backups of {{ $labels.instance }} are failing or overdue"
          runbook: "docs/operate/runbooks/node.md#failing-backups"
      - alert: HanseDown
        expr: up{job="hanse"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is down or unreachable"
          runbook: "docs/operate/runbooks/node.md#node-down"
      - alert: HanseStartsAgain
        expr: changes(process_start_time_seconds{job="hanse"}[30m]) > 2
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} restarted {{ $value }} times in 30 minutes"
          runbook: "docs/operate/runbooks/node.md#node-down"
      - alert: HanseNotReady
        expr: hanse_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not ready for transactions in group {{ $labels.group }}; /readyz lists the reasons"
          runbook: "docs/operate/runbooks/consensus.md#lagging-node"
      - alert: HanseNoneMayFail
        expr: hanse_quorum_margin == 0 and hanse_sealers > 3
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} will lose its quorum if one more sealer fails"
          runbook: "docs/operate/runbooks/consensus.md#no-fault-tolerance"
      - alert: HanseBehind
        expr: max by (chain, group) (hanse_block_number) - on (chain, group) group_right () hanse_block_number > 50
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} blocks behind in group {{ $labels.group }}"
          runbook: "docs/operate/runbooks/consensus.md#lagging-node"
      - alert: HanseSilent
        expr: hanse_votes_lost == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not resumed voting in group {{ $labels.group }}"
          runbook: "docs/operate/runbooks/consensus.md#non-voting-sealer"
      - alert: HanseClockOff
        expr: hanse_problem{problem="clock_off"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} is out of sync"
          runbook: "docs/operate/runbooks/consensus.md#clock-skew"
      - alert: HanseCertificateExpires
        expr: hanse_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: certificate ({{ $labels.certificate }}) expires in {{ $value | humanizeDuration }}"
          runbook: "docs/operate/runbooks/network.md#expiring-certificate"
      - alert: HanseTikvRoom
        expr: hanse_tikv_free_ratio < 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A TiKV store of {{ $labels.instance }} is over 80% full"
          runbook: "docs/operate/runbooks/sites.md#tikv-is-low-on-space"
      - alert: HanseDiskRoom
        expr: hanse_disk_free_bytes < hanse_disk_needed_bytes
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has too little disk space to compact the database of group {{ $labels.group }}"
          runbook: "docs/operate/runbooks/node.md#low-disk-space"
      - alert: HanseLeadersFail
        expr: increase(hanse_view_changes_total[10m]) > 10
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: group {{ $labels.group }} has frequent view changes; a leader is slow or unreachable"
          runbook: "docs/operate/runbooks/consensus.md#leader-changes"
      - alert: HanseMemberRefused
        expr: increase(hanse_gateway_refused_total{reason=~"certificate|revoked|denied|not_allowed|version|chain|proof"}[10m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is rejecting peer connections ({{ $labels.reason }})"
          runbook: "docs/operate/runbooks/network.md#rejected-connections"
      - alert: HanseNoService
        expr: max by (instance) (hanse_problem{problem="site_link"}) == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Node {{ $labels.instance }} has no RPC service or no gateway connected"
          runbook: "docs/operate/runbooks/sites.md#service-down"
      - alert: HanseExecutorTrouble
        expr: max by (instance) (hanse_problem{problem="executor"}) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use an executor; `hanse site status` shows which and why"
          runbook: "docs/operate/runbooks/sites.md#executor-failure"
      - alert: HanseNoStandby
        expr: max by (instance) (hanse_problem{problem="failover"}) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot fail over: the standby is not in sync, or etcd is unavailable"
          runbook: "docs/operate/runbooks/sites.md#no-standby"
      # Evaluated only for services, because a node keeps reporting the link of a removed service.
      - alert: HanseSiteLinkDown
        expr: hanse_link_up == 0 unless on (instance) hanse_block_number
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Service {{ $labels.instance }} is disconnected from the node at {{ $labels.to }}"
          runbook: "docs/operate/runbooks/sites.md#site-link-down"
      - alert: HanseSiteCallsFail
        expr: increase(hanse_call_failures_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: client requests are failing because no node responds"
          runbook: "docs/operate/runbooks/sites.md#site-link-down"
      - alert: HanseExportLag
        expr: hanse_export_lag_seconds > 60 + hanse_export_commit_interval_seconds
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: export {{ $labels.export }} is {{ $value | humanizeDuration }} behind the chain"
          runbook: "docs/operate/runbooks/export.md#export-lag"
      - alert: HanseExportFailing
        expr: hanse_export_healthy == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: export {{ $labels.export }} has a failing or stale source, or cannot write to its sink"
          runbook: "docs/operate/runbooks/export.md#export-lag"
      # Exporters have their own scrape job, so that a stopped exporter is not reported as a stopped node.
      - alert: HanseExportStopped
        expr: up{job="hanse-export"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The exporter at {{ $labels.instance }} is not running"
          runbook: "docs/operate/runbooks/export.md#stopped-exporter"
