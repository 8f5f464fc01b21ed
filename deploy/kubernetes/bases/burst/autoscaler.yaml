apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: hypha
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: hypha}
  minReplicas: 2
  maxReplicas: 5
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 70}
  behavior:
    scaleDown: # one pod at a time
      policies:
        - {type: Pods, value: 1, periodSeconds: 120}
