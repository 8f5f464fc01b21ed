# Certificates of `hypha ca`, from the secrets that ../../certificates creates.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - path: workers.yaml
    target: {kind: StatefulSet, name: hypha.*}
  - path: console.yaml
    target: {kind: Deployment, name: hypha-console}
