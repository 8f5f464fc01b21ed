apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: hypha-root
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: hypha-authority
spec:
  isCA: true
  commonName: hypha
  duration: 87600h
  secretName: hypha-authority
  # With a new key, old and new pods would not trust each other.
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Never}
  issuerRef: {name: hypha-root}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: hypha
spec:
  ca: {secretName: hypha-authority}
