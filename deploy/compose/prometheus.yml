global:
  scrape_interval: 5s
  evaluation_interval: 15s

rule_files: [hypha-rules.yml]

scrape_configs:
  - job_name: hypha
    static_configs:
      - targets: ["node-1:9464", "node-2:9464", "node-3:9464"]
