- op: add
  path: /spec/template/spec/volumes/-
  value: {name: tls, secret: {secretName: hypha-operator, defaultMode: 288}} # 0440
- op: add
  path: /spec/template/spec/volumes/-
  value: {name: https, secret: {secretName: hypha-https, defaultMode: 288}} # 0440
