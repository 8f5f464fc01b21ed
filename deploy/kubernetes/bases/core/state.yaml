# These operations append. A merge would put the variables before POD_IP, and Kubernetes would not expand it.
- op: add
  path: /spec/replicas
  value: 3
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: HYPHA_LABELS, value: "group=core"}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: HYPHA_COORDINATION_ALGORITHM, value: "raft"}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: HYPHA_COORDINATION_MEMBERS, value: "hypha-0,hypha-1,hypha-2"}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: HYPHA_COORDINATION_FOLDER, value: "/var/lib/hypha/raft"}
# Units are off until units.trusted-keys is set. They leave half of the volume to Raft.
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: HYPHA_UNITS_FOLDER, value: "/var/lib/hypha/units"}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: HYPHA_UNITS_DISK_BYTES, value: "1000000000"}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: HYPHA_COORDINATION_LISTEN, value: "tcp://$(POD_IP):7201"}
- op: add
  path: /spec/template/spec/containers/0/ports/-
  value: {name: raft, containerPort: 7201}
- op: add
  path: /spec/template/spec/containers/0/volumeMounts/-
  value: {name: state, mountPath: /var/lib/hypha}
- op: add
  path: /spec/volumeClaimTemplates
  value:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: state}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 2Gi}}
# One zone for each, so that Raft survives the loss of a zone. A second spread constraint would switch off the one
# for machines where these have no zone.
- op: add
  path: /spec/template/spec/affinity
  value:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: topology.kubernetes.io/zone
            labelSelector:
              matchLabels: {app.kubernetes.io/name: hypha, hypha.dev/group: core}
