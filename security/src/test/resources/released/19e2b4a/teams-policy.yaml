version: 2
rules:
  # With cancel, a worker's own program controls the work of all teams.
  - name: nodes
    effect: allow
    principals: ["spiffe://shop/node/*"]
    permissions: [call, read-state, cancel]
    functions: ["*"]
  # The console passes its users' requests on, so it needs all that any of them may do.
  - name: operators
    effect: allow
    principals: ["spiffe://shop/client/operator", "spiffe://shop/client/console"]
    permissions: [call, read-state, cancel, drain, administer]
    functions: ["*"]
  - name: staff-sends-signals
    effect: allow
    principals: ["spiffe://shop/node/*", "spiffe://shop/client/operator", "spiffe://shop/client/console"]
    functions: ["*"]
    signals: ["*"]
  - name: staff-uses-files
    effect: allow
    principals: ["spiffe://shop/node/*", "spiffe://shop/client/operator", "spiffe://shop/client/console"]
    paths: ["*"]
  - name: readers
    effect: allow
    principals: ["spiffe://shop/client/reader"]
    permissions: [read-state]

  # Streams, graph jobs and plans. Each team sees and controls those that it has submitted.
  - name: teams-use-libraries
    effect: allow
    principals: ["spiffe://shop/client/orders", "spiffe://shop/client/payroll"]
    functions: ["dev.hypha.stream.*", "dev.hypha.graph.*", "dev.hypha.rollout.check", "dev.hypha.coordination.*.rollout"]
  - name: teams-signal-their-own-workflows
    effect: allow
    principals: ["spiffe://shop/client/orders", "spiffe://shop/client/payroll"]
    functions: ["*"]
    signals: ["*"]
    owners: [self]

  - name: orders-calls
    effect: allow
    principals: ["spiffe://shop/client/orders"]
    functions: ["shop.Orders.*"]
  - name: orders-files
    effect: allow
    principals: ["spiffe://shop/client/orders"]
    paths: ["/data/orders"]
  - name: orders-pays-only-in-refunds
    effect: allow
    principals: ["spiffe://shop/client/orders"]
    functions: ["shop.Bank.payBack"]
    only-as-step-of: ["shop.Orders.refund"]
  - name: orders-does-not-approve
    effect: deny
    principals: ["spiffe://shop/client/orders"]
    functions: ["shop.Orders.refund"]
    signals: [approval]
  - name: finance-approves
    effect: allow
    principals: ["spiffe://shop/client/finance"]
    functions: ["shop.Orders.refund"]
    signals: [approval]

  - name: payroll-calls
    effect: allow
    principals: ["spiffe://shop/client/payroll"]
    functions: ["shop.Payroll.*"]
  - name: payroll-files
    effect: allow
    principals: ["spiffe://shop/client/payroll"]
    paths: ["/data/payroll"]
