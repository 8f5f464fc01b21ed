# The settings of all three nodes. Each takes its name from its certificate.
peers: [tcp://node-1:7101, tcp://node-2:7101, tcp://node-3:7101]
cluster-size: 3
concurrency: 1000 # an upper bound; the node runs fewer calls if they would fill its heap
drain-timeout: 100s
exit-when-stuck-for: 2m # long enough for the alert that names the function
security:
  directory: /var/lib/hypha/tls
  policy: /etc/hypha/policy.yaml
coordination:
  algorithm: raft
  members: [node-1, node-2, node-3]
  folder: /var/lib/hypha/raft
checkpoint:
  store: file
  path: /data/checkpoints
jobs: # they continue after all nodes were down
  store: file
  path: /data/checkpoints
units: # off until trusted-keys has the key of "hypha unit keygen"
  folder: /var/lib/hypha/units
metrics:
  listen: 0.0.0.0:9464
