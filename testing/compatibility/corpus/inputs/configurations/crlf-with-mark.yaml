cluster: shop
labels: {zone: eu-1, rack: 07}
taints: ["kind=batch:NoSchedule"]
resources: {gpu: 2}
concurrency: 1_000
drain-timeout: 90s
