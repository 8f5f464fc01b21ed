name: change
settings: {pool: 40, hosts: [1, 2]}
stages:
  - name: set
    steps:
      - type: set-configuration
        target: ${here}/a.properties
        set: {hosts: "${hosts}", rate: 1e-3}
tenants: [acme]
