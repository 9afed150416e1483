# What Prometheus asks in the cluster of compose.yaml.
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [alerts.yml]
scrape_configs:
  - job_name: rialto
    static_configs:
      - targets: [n1:7201, n2:7201, n3:7201, quote-proxy:7201, quote-simulator:7201, console:7201]
    dns_sd_configs:
      - {names: [gateway], type: A, port: 7201, refresh_interval: 5s}
