# What all groups of workers have in common. A component adds the volume "tls".
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [statefulset.yaml, budget.yaml]
