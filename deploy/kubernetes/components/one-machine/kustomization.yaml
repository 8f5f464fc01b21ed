# For Kubernetes on one machine: small pods, which can share an ordinary volume.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: PersistentVolumeClaim, name: hypha-data}
    patch: |
      - {op: replace, path: /spec/accessModes, value: [ReadWriteOnce]}
  - target: {kind: StatefulSet, name: hypha.*}
    patch: |
      - op: replace
        path: /spec/template/spec/containers/0/resources
        value:
          requests: {cpu: 200m, memory: 512Mi, ephemeral-storage: 1Gi}
          limits: {memory: 512Mi}
