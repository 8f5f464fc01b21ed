# The console. Its pod also runs the commands of operators. A component adds the volumes "tls" and "https".
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [deployment.yaml, service.yaml]
labels:
  - pairs: {app.kubernetes.io/name: hypha, app.kubernetes.io/component: console}
    includeSelectors: true
