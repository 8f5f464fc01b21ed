# Three workers and the console, with certificates of cert-manager.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: hypha
resources: [../../bases/cluster]
components:
  - ../../components/cert-manager
