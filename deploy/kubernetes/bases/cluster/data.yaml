# The checkpoints, and the input and results of jobs. All workers must see the same files.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: hypha-data
spec:
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 10Gi}}
