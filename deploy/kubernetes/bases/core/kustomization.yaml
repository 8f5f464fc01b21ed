# Three workers that keep the state of Raft.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../workers]
labels:
  - pairs: {hypha.dev/group: core}
    includeSelectors: true
patches:
  - path: state.yaml
    target: {kind: StatefulSet}
