apiVersion: v1
kind: Service
metadata:
  name: hypha
spec:
  clusterIP: None
  # Nodes become ready only after they have found each other.
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: hypha, app.kubernetes.io/component: worker}
  ports:
    - {name: calls, port: 7101, targetPort: calls}
    - {name: metrics, port: 9464, targetPort: metrics}
