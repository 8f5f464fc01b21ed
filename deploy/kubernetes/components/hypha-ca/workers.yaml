# The pods of a StatefulSet mount the same secret, so each picks its files by name.
- op: add
  path: /spec/template/spec/volumes/-
  value: {name: tls, secret: {secretName: hypha-nodes, defaultMode: 288}} # 0440
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: HYPHA_SECURITY_CERTIFICATE, value: "/etc/hypha/tls/$(POD_NAME).crt"}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: HYPHA_SECURITY_KEY, value: "/etc/hypha/tls/$(POD_NAME).key"}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: HYPHA_SECURITY_TRUST, value: "/etc/hypha/tls/ca.pem"}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: HYPHA_SECURITY_CRL, value: "/etc/hypha/tls/crl.pem"}
