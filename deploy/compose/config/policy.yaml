# Who may do what; see docs/security.md. Changes need no restart.
rules:
  - name: nodes
    effect: allow
    principals: ["spiffe://hypha/node/*"]
    permissions: [call, read-state]
    functions: ["*"]
  # Add a rule for each of your applications.
  - name: operators
    effect: allow
    principals: ["spiffe://hypha/client/operator"]
    permissions: [call, read-state, drain, cancel, administer]
    functions: ["*"]
