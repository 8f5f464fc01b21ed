# Gives /data to the workers' user. Many drivers apply fsGroup only to ReadWriteOnce volumes, so that a new share stays
# root's. This starts a container as root, which the "restricted" Pod Security level forbids; so no overlay has it.
# List it after autoscaled.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: StatefulSet, name: hypha.*}
    patch: |
      - op: add
        path: /spec/template/spec/initContainers
        value:
          - name: writable-data
            image: hypha:local
            command: [chown, "10001:10001", /data]
            resources:
              requests: {cpu: 10m, memory: 32Mi}
              limits: {memory: 32Mi}
            securityContext:
              runAsNonRoot: false
              runAsUser: 0
              readOnlyRootFilesystem: true
              allowPrivilegeEscalation: false
              capabilities: {drop: [ALL], add: [CHOWN]}
            volumeMounts:
              - {name: data, mountPath: /data}
