# Three workers and the console, with certificates of `hypha ca`.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: hypha
resources: [../../bases/cluster]
components:
  - ../../components/hypha-ca
