# A second group of workers that follows the load. List it before the other components, which patch it.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [../../bases/burst]
patches:
  # Only the core workers count for a quorum. Until all pods have this list, the size that nodes learn counts too.
  - target: {kind: StatefulSet, name: hypha.*}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: HYPHA_CLUSTER_SIZE, value: "0"}
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: HYPHA_QUORUM_MEMBERS, value: "hypha-0,hypha-1,hypha-2"}
