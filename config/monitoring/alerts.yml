# Alerts for the scrape jobs whose names start with "millrace".
groups:
  - name: millrace-cluster
    rules:
      - alert: MillraceNodeDown
        expr: up{job=~"millrace.*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: Check the process and its log.

      - alert: MillraceNoActiveController
        expr: sum by (job) (kafka_controller_kafkacontroller_activecontrollercount{job=~"millrace.*"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has no active controller"
          description: Start a majority of the controllers. Until then, no partition gets a new leader.

      - alert: MillraceOfflinePartitions
        expr: max by (job) (kafka_controller_kafkacontroller_offlinepartitionscount{job=~"millrace.*"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has {{ $value }} partitions without a leader"
          description: They can't be read or written. Start the brokers that have their replicas.

      - alert: MillracePartitionsBelowMinIsr
        expr: sum by (job) (kafka_cluster_partition_underminisr{job=~"millrace.*"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has {{ $value }} partitions below min.insync.replicas"
          description: They refuse writes with acks=all. "millrace cluster status" shows the missing brokers.

      - alert: MillraceUnderReplicatedPartitions
        expr: sum by (job) (kafka_server_replicamanager_underreplicatedpartitions{job=~"millrace.*"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has {{ $value }} partitions with a replica out of sync"
          description: A broker is down or slow. "millrace cluster status" shows it.

      - alert: MillraceDiskAlmostFull
        expr: millrace_log_dir_usable_bytes{job=~"millrace.*"} / millrace_log_dir_size_bytes < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.path }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} free"
          description: A full disk stops writes. Add space, or shorten the retention of large topics.

      - alert: MillraceDiskFull
        expr: millrace_log_dir_usable_bytes{job=~"millrace.*"} < 2e6 and millrace_log_dir_size_bytes > 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.path }} on {{ $labels.instance }} is full"
          description: Its topics take no records. Free or add space, and the work goes on.

  - name: millrace-pipelines
    rules:
      - alert: MillracePartInTrouble
        expr: max by (job, connector) (millrace_connector_trouble{job=~"millrace.*"}) > 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "The records of {{ $labels.connector }} don't get through"
          description: 'It retries, is stalled or keeps failing. "millrace describe {{ $labels.connector }}" shows the cause.'

      - alert: MillraceTableInTrouble
        expr: max by (job, pipeline, table, verdict, cause, code) (millrace_table_trouble{job=~"millrace.*", code!~"LOW_DISK|SUSPENDED"}) > 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.table }} is {{ $labels.verdict }}, because of {{ $labels.cause }} ({{ $labels.code }})"
          description: '"millrace get {{ $labels.cause }}" shows the cause.'

      - alert: MillraceOperationUnfinished
        expr: max by (job, pipeline, cause) (millrace_table_trouble{job=~"millrace.*", code="SUSPENDED"}) > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "An operation has kept {{ $labels.cause }} stopped for 15 minutes"
          description: '"millrace describe {{ $labels.cause }}" names its command. Repeat that if it was interrupted.'

      - alert: MillraceTaskFailed
        expr: sum by (job, connector) (kafka_connect_worker_connector_failed_task_count{job=~"millrace.*"}) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.connector }} has {{ $value }} failed tasks"
          description: '"millrace describe {{ $labels.connector }}" shows the cause.'

      - alert: MillraceConnectorFailed
        expr: kafka_connect_connector_status{job=~"millrace.*", status="failed"}
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.connector }} has failed"
          description: '"millrace describe {{ $labels.connector }}" shows the cause.'

      - alert: MillraceRecordsFailing
        expr: sum by (job, connector) (increase(kafka_connect_task_error_total_record_failures{job=~"millrace.*"}[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.connector }} has failed on records in the last 10 minutes"
          description: '"millrace describe {{ $labels.connector }}" shows the last error.'

      - alert: MillraceMirrorRetainsLog
        expr: max by (job, connector) (millrace_mirror_retained_bytes{job=~"millrace.*"}) > 2^30
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The database of {{ $labels.connector }} keeps {{ $value | humanize1024 }}B of log for it"
          description: Watch the database's disk until the mirror has caught up, and end long transactions.

      - alert: MillraceMirrorHalted
        expr: max by (job, connector) (millrace_mirror_halted{job=~"millrace.*"} and millrace_mirror_retained_bytes) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.connector }} does not read the log that its database keeps for it"
          description: That log can fill the database's disk. Let the mirror continue, or delete it.

      - alert: MillraceLagGrowing
        expr: |
          sum by (job, consumergroup) (kafka_consumergroup_lag_sum{job=~"millrace.*"}) > 10000
          and sum by (job, consumergroup) (kafka_consumergroup_lag_sum) > sum by (job, consumergroup) (kafka_consumergroup_lag_sum offset 5m)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.consumergroup }} is {{ $value | humanize }} records behind, and falls further behind"
          description: Its consumers are stopped or too slow.
