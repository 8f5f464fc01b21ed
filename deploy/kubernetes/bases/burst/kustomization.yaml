# Workers without state. They are a StatefulSet too, because certificates need names that are known in advance.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../workers, autoscaler.yaml]
nameSuffix: -burst
labels:
  - pairs: {hypha.dev/group: burst}
    includeSelectors: true
patches:
  - target: {kind: StatefulSet}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: HYPHA_LABELS, value: group=burst}
