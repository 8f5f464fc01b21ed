# The settings of all workers. Those that differ between pods are variables of the StatefulSets.
cluster-size: 3
fencing: quorum
concurrency: 1000 # an upper bound; the node runs fewer calls if they would fill its heap
drain-timeout: 100s
exit-when-stuck-for: 2m # long enough for the alert that names the function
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
