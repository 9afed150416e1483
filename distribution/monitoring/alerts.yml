# Alerts for Prometheus: docs/operating/metrics.md has the runbook.
# One scrape job is one cluster, its quote proxies among the targets.
groups:
  - name: rialto
    rules:
      - alert: RialtoProgramDown
        expr: up{job=~"rialto.*"} == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is down or unreachable"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoNoLeader
        # With all nodes down there is no rialto_leader at all, so the job is known by its targets.
        expr: >-
          (count by (job) (up{job=~"rialto.*"}) or count by (job) (rialto_leader))
          unless sum by (job) (rialto_leader) > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has no leader and cannot commit commands"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoNotReady
        expr: rialto_ready == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is running but not ready"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoNodeDamaged
        expr: rialto_problem{cause="damaged"} == 1
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has damaged files"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoHashesDiffer
        expr: rialto_problem{cause="disputed"} == 1
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} refuses commands because the voters' state hashes differ"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoNodeSick
        expr: rialto_problem{cause!~"damaged|disputed"} == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} reports the problem {{ $labels.cause }}"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoPeerUnreachable
        expr: sum by (job, peer) (rialto_peer_unreachable) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "a voter cannot reach the Raft port of {{ $labels.peer }}"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoFollowerLags
        expr: rialto_follower_lag_entries > 1000
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.follower }} is {{ $value }} log entries behind"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoElectsOften
        expr: sum by (job) (increase(rialto_elections_won_total[15m])) > 5
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} had {{ $value | humanize }} elections in 15 minutes"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoCommandsSentBack
        expr: >-
          sum by (job) (rate(rialto_commands_total{result=~"retry|unknown"}[5m]))
          > 0.05 * sum by (job) (rate(rialto_commands_total[5m]))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} ends more than 5% of commands with retry or unknown"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoSlow
        expr: histogram_quantile(0.5, sum by (job, le) (rate(rialto_answer_seconds_bucket[5m]))) > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has a median latency above one second"
          runbook: docs/operating/metrics.md#alerts

      # Twice what a node needs to take commands, as it is by default.
      - alert: RialtoDiskLow
        expr: rialto_disk_free_bytes < 2 * clamp_max(0.1 * rialto_disk_size_bytes, 5e9)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B left on its disk"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoHeapLow
        expr: >-
          min_over_time(jvm_memory_used_bytes{job=~"rialto.*", area="heap"}[10m])
          > 0.8 * (jvm_memory_max_bytes{area="heap"} > 0)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "the heap of {{ $labels.instance }} stays more than 80% full"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoBackupMissing
        expr: max by (job) (rialto_backup_alarm) == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has an overdue or failing backup, or a gap in its backups"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoArchiveFailing
        expr: rialto_archive_alarm == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot archive audit events, or misses an archived object"
          runbook: docs/operating/metrics.md#alerts

      # Nodes cannot know of a backup service that never reaches them, or that they do not let in.
      - alert: RialtoNeverBackedUp
        expr: max by (job) (rialto_backup_timestamp_seconds) == 0
        for: 2h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has never been backed up"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoWritesStall
        expr: sum by (job, instance) (increase(rialto_rocksdb_stalls_total[10m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "RocksDB on {{ $labels.instance }} keeps stalling writes"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoPricesMissing
        expr: rialto_proxy_source_silent == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "the quote source does not reply to {{ $labels.instance }}"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoPriceKeyRejected
        expr: rialto_proxy_key_rejected == 1
        labels:
          severity: critical
        annotations:
          summary: "the price source rejects the API key of {{ $labels.instance }}"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoOrdersUnchecked
        expr: rialto_symbols_unchecked > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} gets no prices for open orders"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoSymbolHalted
        expr: rialto_symbols_halted_by_move > 0
        labels:
          severity: warning
        annotations:
          summary: "a price move has halted a symbol on {{ $labels.instance }}"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoPriceBudgetUsedUp
        expr: rialto_proxy_budget_left{window="day"} == 0 or rialto_proxy_rate_limited == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} may not ask for more prices"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoPricesRefused
        expr: sum by (job) (increase(rialto_quotes_refused_total[10m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} rejects quotes because of a wrong key or clock skew"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoPasswordsGuessed
        expr: sum by (job) (increase(rialto_log_ins_total{result="refused"}[10m])) > 50
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} refused {{ $value | humanize }} logins in 10 minutes"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoCertificateRefused
        expr: rialto_certificate_reload_failed == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} refuses its new certificate files"
          runbook: docs/operating/metrics.md#alerts

      - alert: RialtoCertificateEnds
        expr: rialto_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels:
          severity: warning
        annotations:
          summary: "the certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          runbook: docs/operating/metrics.md#alerts
