# prometheus --config.file=config/monitoring/prometheus.yml
# docs/metrics.md describes the series.

global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  # One job for each cluster. Its name is the cluster's name in the dashboards, and starts with "millrace" for the alerts.
  - job_name: millrace

    # The address in http.listeners of each node and worker. These are the nodes of "millrace cluster start";
    # a standalone server has 127.0.0.1:8083.
    static_configs:
      - targets: ["127.0.0.1:9404", "127.0.0.1:9405", "127.0.0.1:9406"]

    # For secured nodes, run "millrace secure client prometheus" and "millrace users role prometheus look",
    # and copy ca.pem and prometheus.pem beside this file:
    # scheme: https
    # tls_config: {ca_file: ca.pem, cert_file: prometheus.pem, key_file: prometheus.pem}

    # With a password in place of the certificate, or with the login of a REST extension:
    # basic_auth: {username: prometheus, password_file: /etc/prometheus/millrace-password}

    # Only Strimzi's dashboards need these labels.
    relabel_configs:
      - {target_label: namespace, replacement: millrace}
      - {target_label: container, replacement: kafka}
      - {target_label: strimzi_io_kind, replacement: KafkaConnect}
      - {target_label: strimzi_io_cluster, source_labels: [job]}
      - {target_label: strimzi_io_name, source_labels: [job], replacement: "${1}-kafka"}
      - {target_label: kubernetes_pod_name, source_labels: [job, __address__], separator: "-"}

    # kafka_exporter's dashboard shows one instance and expects the whole cluster in it, while each broker reports its share.
    # The label kubernetes_pod_name keeps the brokers' series apart.
    metric_relabel_configs:
      - target_label: instance
        source_labels: [__name__, job]
        regex: "kafka_(?:brokers|broker_info|topic_partition.*|consumergroup_.*);(.*)"
