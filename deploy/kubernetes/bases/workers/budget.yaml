apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: hypha
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: hypha, app.kubernetes.io/component: worker}
