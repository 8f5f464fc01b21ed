# The checkpoints, and the input and results of jobs. All workers must see the same files.
# User 10001 must be able to write here. fsGroup may not see to that for ReadWriteMany; components/writable-data does.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: hypha-data
spec:
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 10Gi}}
