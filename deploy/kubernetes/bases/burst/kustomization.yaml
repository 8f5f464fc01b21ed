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
      # Scaling in removes the last pod, however busy it is. An idle one still ends at once.
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: HYPHA_DRAIN_TIMEOUT, value: 1h}
      - {op: replace, path: /spec/template/spec/terminationGracePeriodSeconds, value: 3620}
