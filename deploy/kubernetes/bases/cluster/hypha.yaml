# The settings of all workers. Those that differ between pods are variables of the StatefulSets.
cluster-size: 3
fencing: quorum
concurrency: 1000
drain-timeout: 100s
security:
  policy: /etc/hypha/policy/policy.yaml
checkpoint:
  store: file
  path: /data/checkpoints
jobs: # they continue after all nodes were down
  store: file
  path: /data/checkpoints
log:
  format: json
