# The core workers, the console, and what they share.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [account.yaml, service.yaml, data.yaml, ../core, ../console]
configMapGenerator:
  - name: hypha-config # its name has a hash, so a change replaces the pods
    files: [hypha.yaml]
  - name: hypha-policy # running pods follow its changes
    files: [policy.yaml]
    options: {disableNameSuffixHash: true}
