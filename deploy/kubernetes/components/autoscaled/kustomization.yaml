# A second group of workers that follows the load. List it before the other components, which patch it.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [../../bases/burst]
patches:
  # Nodes learn the size. With a fixed size of three, any two workers of a divided cluster would have a quorum.
  - target: {kind: StatefulSet, name: hypha.*}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: HYPHA_CLUSTER_SIZE, value: "0"}
