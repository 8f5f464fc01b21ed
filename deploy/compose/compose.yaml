# Three nodes with mutual TLS and Raft, the console, Prometheus and Grafana. `up` beside this file starts them.
name: hypha

x-confined: &confined
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  tmpfs: ["/tmp:exec,mode=1777"] # native libraries are unpacked there

x-hypha: &hypha
  <<: *confined
  image: ${IMAGE:-hypha:local}
  mem_limit: 1g

x-functions: &functions ${FUNCTIONS:-./functions}:/opt/hypha/functions/mounted:ro

x-node: &node
  <<: *hypha
  restart: unless-stopped
  stop_grace_period: 120s # more than drain-timeout and cancel-grace together
  depends_on:
    certificates: {condition: service_completed_successfully}
  healthcheck:
    test:
      - CMD
      - bash
      - -c
      - exec 3<>/dev/tcp/127.0.0.1/9464 && printf 'GET /ready HTTP/1.0\r\n\r\n' >&3 && grep -q '^HTTP.* 200' <&3
    interval: 3s
    start_period: 2m

x-client: &client
  <<: *hypha
  environment:
    HYPHA_PEERS: tcp://node-1:7101,tcp://node-2:7101,tcp://node-3:7101
    HYPHA_SECURITY_DIRECTORY: /var/lib/hypha/tls
  volumes: [operator:/var/lib/hypha, data:/data, ./config:/etc/hypha:ro, *functions]

services:
  certificates:
    <<: *hypha
    entrypoint: [bash, /certificates.sh]
    network_mode: none
    volumes:
      - ./certificates.sh:/certificates.sh:ro
      - authority:/var/lib/hypha
      - node-1:/members/node-1
      - node-2:/members/node-2
      - node-3:/members/node-3
      - operator:/members/operator

  node-1:
    <<: *node
    command: node --config /etc/hypha/hypha.yaml --listen tcp://node-1:7101
    volumes: [node-1:/var/lib/hypha, data:/data, scratch:/var/tmp, ./config:/etc/hypha:ro, *functions]

  node-2:
    <<: *node
    command: node --config /etc/hypha/hypha.yaml --listen tcp://node-2:7101
    volumes: [node-2:/var/lib/hypha, data:/data, scratch:/var/tmp, ./config:/etc/hypha:ro, *functions]

  node-3:
    <<: *node
    command: node --config /etc/hypha/hypha.yaml --listen tcp://node-3:7101
    volumes: [node-3:/var/lib/hypha, data:/data, scratch:/var/tmp, ./config:/etc/hypha:ro, *functions]

  console:
    <<: *client
    command: >-
      console --listen 0.0.0.0:7100 --policy /etc/hypha/policy.yaml --tokens console.tokens
      --https-certificate https/cert.pem --https-key https/key.pem --connect-timeout 2m
    restart: unless-stopped
    ports: ["127.0.0.1:${CONSOLE_PORT:-7100}:7100"]
    depends_on:
      node-1: {condition: service_healthy}
    healthcheck:
      test: [CMD, bash, -c, ": </dev/tcp/127.0.0.1/7100"]
      interval: 3s
      start_period: 2m

  # For commands: docker compose run --rm hypha node ls
  hypha:
    <<: *client
    profiles: [commands]

  prometheus:
    <<: *confined
    image: prom/prometheus:v3.5.0
    restart: unless-stopped
    ports: ["127.0.0.1:${PROMETHEUS_PORT:-9090}:9090"]
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../prometheus/hypha-rules.yml:/etc/prometheus/hypha-rules.yml:ro
      - prometheus:/prometheus

  # It has no accounts, and only shows the dashboards.
  grafana:
    <<: *confined
    image: grafana/grafana:12.1.0
    restart: unless-stopped
    ports: ["127.0.0.1:${GRAFANA_PORT:-3000}:3000"]
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_BASIC_ENABLED: "false"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /dashboards/hypha-overview.json
    volumes:
      - ./grafana/datasource.yaml:/etc/grafana/provisioning/datasources/hypha.yaml:ro
      - ./grafana/dashboards.yaml:/etc/grafana/provisioning/dashboards/hypha.yaml:ro
      - ../grafana:/dashboards:ro
      - grafana:/var/lib/grafana

volumes:
  authority:
  node-1:
  node-2:
  node-3:
  operator:
  data:
  scratch: # for the state of jobs, queries, copies of objects and shared values, because /tmp is memory
  prometheus:
  grafana:
