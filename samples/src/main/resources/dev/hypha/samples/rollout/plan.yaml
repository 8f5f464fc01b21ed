# The application's settings, such as acme.api, have the addresses of the services.
name: larger-pool
max-concurrency: 2
settings:
  version: 2
  pool: 40
  health: {interval: 300ms, timeout: 10s, tries: 3}
stages:
  - name: backend
    steps:
      - type: set-configuration
        target: ${api}/config
        format: properties
        set: &change {version: "${version}", pool: "${pool}", pool-idle: 5m}
    health: {instances: ["${api}"]}
  - name: frontends
    steps:
      - {type: set-configuration, target: "${web}/config", format: properties, set: *change}
      - {type: set-configuration, target: "${mail}/config", format: properties, set: *change}
    health: {instances: ["${api}", "${web}", "${mail}"]}
tenants:
  - {name: acme, wave: 1, settings: {api: "${acme.api}", web: "${acme.web}", mail: "${acme.mail}"}}
  - {name: globex, wave: 2, settings: {api: "${globex.api}", web: "${globex.web}", mail: "${globex.mail}", pool: 80}}
  - {name: initech, wave: 2, settings: {api: "${initech.api}", web: "${initech.web}", mail: "${initech.mail}"}}
  - {name: umbrella, wave: 3, settings: {api: "${umbrella.api}", web: "${umbrella.web}", mail: "${umbrella.mail}"}}
