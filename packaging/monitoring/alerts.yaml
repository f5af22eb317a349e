# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Alert rules for Prometheus: `rule_files: [/usr/share/hanse/alerts.yaml]`. They take `job: hanse` for the job that reads the nodes'
# metrics ports; where it reads several chains, each has a label `chain`. What to do about each problem stands in the node's own
# /problems, and in `hanse doctor DIR`.
groups:
  - name: hanse
    rules:
      - alert: HanseNoQuorum
        expr: hanse_problem{problem="no_quorum"} == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: group {{ $labels.group }} has no quorum, and decides nothing"
      - alert: HanseStalled
        expr: hanse_undecided_seconds > 15
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: transactions of group {{ $labels.group }} have waited {{ $value }} s, and nothing is decided"
      - alert: HanseStopped
        expr: max by (instance, group) (hanse_problem{problem=~"halted|disk_failing"}) == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot go on in group {{ $labels.group }}: somebody must act there"
      - alert: HanseChannelStopped
        expr: hanse_channel_problem{problem=~"no_quorum|stalled|halted|disk_failing|misconduct"} == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: the Fabric channel {{ $labels.channel }} does not go on ({{ $labels.problem }})"
      - alert: HanseChannelTrouble
        expr: hanse_channel_problem{problem=~"behind|not_member|votes_lost|certificate"} == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} reports {{ $labels.problem }} for Fabric {{ $labels.channel }}: `hanse doctor` says why"
      - alert: HanseDuplicateKey
        expr: hanse_problem{problem="duplicate_key"} == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} sees one node key in two processes: stop one of them"
      - alert: HanseMisconduct
        expr: hanse_problem{problem="misconduct"} == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} caught a Raft sealer of group {{ $labels.group }} lying: its /problems says which one"
      - alert: HanseOtherGenesis
        expr: hanse_problem{problem="other_genesis"} == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} and a peer have different genesis files of group {{ $labels.group }}"
      - alert: HanseKeyService
        expr: hanse_problem{problem="key_service"} == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} could not restart: its key service no longer unwraps its key"
      - alert: HanseDown
        expr: up{job="hanse"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
      - alert: HanseStartsAgain
        expr: changes(process_start_time_seconds{job="hanse"}[30m]) > 2
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} started {{ $value }} times in half an hour: its log says why it ended"
      - alert: HanseNotReady
        expr: hanse_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} would not get a transaction of group {{ $labels.group }} decided"
      - alert: HanseNoneMayFail
        expr: hanse_quorum_margin == 0 and hanse_sealers > 3
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "group {{ $labels.group }} stands still when one more sealer fails"
      - alert: HanseBehind
        expr: max by (chain, group) (hanse_block_number) - on (chain, group) group_right () hanse_block_number > 50
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} blocks behind in group {{ $labels.group }}"
      - alert: HanseSilent
        expr: hanse_votes_lost == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not vote yet in group {{ $labels.group }}: on an idle PBFT chain, send some transactions"
      - alert: HanseClockOff
        expr: hanse_problem{problem="clock_off"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the clock of {{ $labels.instance }} is wrong: its /problems says by how much"
      - alert: HanseCertificateExpires
        expr: hanse_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        labels: {severity: warning}
        annotations:
          summary: "the certificate ({{ $labels.certificate }}) of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
      - alert: HanseDiskRoom
        expr: hanse_disk_free_bytes < hanse_disk_needed_bytes
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} has no room for the largest compaction of group {{ $labels.group }}"
      - alert: HanseLeadersFail
        expr: increase(hanse_view_changes_total[10m]) > 10
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: leaders of group {{ $labels.group }} are slow or away"
      - alert: HanseMemberRefused
        expr: increase(hanse_gateway_refused_total{reason=~"certificate|revoked|denied|not_allowed|version|chain|proof"}[10m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lets somebody not in ({{ $labels.reason }}); its log says whom"
      - alert: HanseNoService
        expr: max by (instance) (hanse_problem{problem="site_link"}) == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "the node {{ $labels.instance }} has no RPC service or no gateway: `hanse site status` says why"
      - alert: HanseExecutorTrouble
        expr: max by (instance) (hanse_problem{problem="executor"}) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "an executor of {{ $labels.instance }} gave a wrong result or is of another build: `hanse site status` says which"
      - alert: HanseNoStandby
        expr: max by (instance) (hanse_problem{problem="failover"}) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "nobody could take over from {{ $labels.instance }}: `hanse site status` says why"
      # Asked at the services only, because a node goes on listing one that was removed.
      - alert: HanseSiteLinkDown
        expr: hanse_link_up == 0 unless on (instance) hanse_block_number
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the service {{ $labels.instance }} has no link to the node at {{ $labels.to }}: its /problems says why"
      - alert: HanseSiteCallsFail
        expr: increase(hanse_call_failures_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: calls of clients keep finding no node that answers"
