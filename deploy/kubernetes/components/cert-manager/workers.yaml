# The driver's default key usages lack server auth and client auth, and nodes refuse that (HYP-SEC-006).
- op: add
  path: /spec/template/spec/volumes/-
  value:
    name: tls
    csi:
      driver: csi.cert-manager.io
      readOnly: true
      volumeAttributes:
        csi.cert-manager.io/issuer-name: hypha
        csi.cert-manager.io/common-name: ${POD_NAME}
        csi.cert-manager.io/uri-sans: spiffe://hypha/node/${POD_NAME}
        csi.cert-manager.io/key-usages: digital signature,server auth,client auth
        csi.cert-manager.io/duration: 168h
        csi.cert-manager.io/fs-group: "10001"
        csi.cert-manager.io/certificate-file: cert.pem
        csi.cert-manager.io/privatekey-file: key.pem
        csi.cert-manager.io/ca-file: ca.pem
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: HYPHA_SECURITY_DIRECTORY, value: "/etc/hypha/tls"}
