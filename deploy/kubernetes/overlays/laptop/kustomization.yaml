# Three small workers and the console, for Kubernetes on one machine.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: hypha
resources: [../../bases/cluster]
components:
  - ../../components/hypha-ca
  - ../../components/one-machine
