- op: add
  path: /spec/template/spec/volumes/-
  value:
    name: tls
    csi:
      driver: csi.cert-manager.io
      readOnly: true
      volumeAttributes:
        csi.cert-manager.io/issuer-name: hypha
        csi.cert-manager.io/common-name: operator
        csi.cert-manager.io/uri-sans: spiffe://hypha/client/operator
        csi.cert-manager.io/key-usages: digital signature,client auth
        csi.cert-manager.io/duration: 168h
        csi.cert-manager.io/fs-group: "10001"
        csi.cert-manager.io/certificate-file: cert.pem
        csi.cert-manager.io/privatekey-file: key.pem
        csi.cert-manager.io/ca-file: ca.pem
- op: add
  path: /spec/template/spec/volumes/-
  value:
    name: https
    csi:
      driver: csi.cert-manager.io
      readOnly: true
      volumeAttributes:
        csi.cert-manager.io/issuer-name: hypha
        csi.cert-manager.io/common-name: hypha-console
        csi.cert-manager.io/dns-names: hypha-console,localhost
        csi.cert-manager.io/key-usages: digital signature,server auth
        csi.cert-manager.io/duration: 168h
        csi.cert-manager.io/fs-group: "10001"
        csi.cert-manager.io/certificate-file: cert.pem
        csi.cert-manager.io/privatekey-file: key.pem
        csi.cert-manager.io/ca-file: ca.pem
