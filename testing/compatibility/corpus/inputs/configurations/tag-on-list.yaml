taints: !list ["kind=batch:NoSchedule"]
