# As hypha-ca, with two to five more workers that follow the load.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: hypha
resources: [../../bases/cluster]
components:
  - ../../components/autoscaled
  - ../../components/hypha-ca
