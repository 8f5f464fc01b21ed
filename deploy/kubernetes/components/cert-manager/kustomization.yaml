# A key and a certificate for each pod, which the csi-driver of cert-manager makes and renews.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [authority.yaml]
patches:
  - path: workers.yaml
    target: {kind: StatefulSet, name: hypha.*}
  - path: console.yaml
    target: {kind: Deployment, name: hypha-console}
