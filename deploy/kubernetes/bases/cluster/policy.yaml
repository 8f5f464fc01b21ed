# Who may do what; see docs/security.md and docs/teams.md. Changes need no restart.
version: 2
rules:
  - name: nodes
    effect: allow
    principals: ["spiffe://hypha/node/*"]
    permissions: [call, read-state, cancel]
    functions: ["*"]
  # Add a rule for each of your applications.
  - name: operators
    effect: allow
    principals: ["spiffe://hypha/client/operator"]
    permissions: [call, read-state, drain, cancel, administer]
    functions: ["*"]
  - name: signals
    effect: allow
    principals: ["spiffe://hypha/node/*", "spiffe://hypha/client/operator"]
    functions: ["*"]
    signals: ["*"]
  - name: files-of-jobs
    effect: allow
    principals: ["spiffe://hypha/node/*", "spiffe://hypha/client/operator"]
    paths: ["*"]
