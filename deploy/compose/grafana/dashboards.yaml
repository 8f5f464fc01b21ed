apiVersion: 1
providers:
  - name: Hypha
    type: file
    options:
      path: /dashboards
