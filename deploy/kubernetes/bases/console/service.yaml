apiVersion: v1
kind: Service
metadata:
  name: hypha-console
spec:
  ports:
    - {name: https, port: 7100, targetPort: https}
