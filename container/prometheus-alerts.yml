# Prometheus alerting rules for servers started with -metricsPort. Each links to a runbook.
groups:
  - name: kelp
    rules:
      - alert: KelpServerDown
        expr: up{job="kelp"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is down"
          page: docs/operations.md#a-volume-server-is-down
      - alert: KelpWithoutLeader
        expr: sum(SeaweedFS_master_is_leader) == 0 or absent(SeaweedFS_master_is_leader)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: no master leader; writes are unavailable
          page: docs/operations.md#checking-cluster-health
      - alert: KelpHealthCritical
        expr: max by (check) (kelp_health_problems{severity="critical"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "the {{ $labels.check }} check fails; run cluster.check"
          page: docs/operations.md#checking-cluster-health
      - alert: KelpHealthWarning
        expr: max by (check) (kelp_health_problems{severity="warning"}) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "the {{ $labels.check }} check fails; run cluster.check"
          page: docs/operations.md#checking-cluster-health
      - alert: KelpCopiesMissing
        expr: sum by (collection) (SeaweedFS_master_under_replicated_volumes) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} volumes of {{ $labels.collection }} are under-replicated"
          page: docs/operations.md#a-volume-server-is-down
      - alert: KelpDiskNearlyFull
        expr: SeaweedFS_volumeServer_resource{type="avail"} / ignoring(type) SeaweedFS_volumeServer_resource{type="all"} < 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }} on {{ $labels.instance }} has less than 10% free space"
          page: docs/operations.md#a-disk-is-full
      - alert: KelpDiskFullInFourDays
        expr: predict_linear(SeaweedFS_volumeServer_resource{type="avail"}[1d], 4 * 86400) < 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }} on {{ $labels.instance }} will be full within four days at the current rate"
          page: docs/operations.md#adding-a-server
      - alert: KelpNoPlaceToWrite
        expr: rate(SeaweedFS_master_pick_for_write_error[5m]) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: no writable volumes; run weed why for the cause
          page: docs/operations.md#a-disk-is-full
      - alert: KelpErrors
        expr: sum(rate(SeaweedFS_s3_request_total{code=~"5.."}[5m])) > 0.01 * sum(rate(SeaweedFS_s3_request_total[5m]))
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: more than 1% of S3 requests are failing
          page: docs/operations.md#checking-cluster-health
