rules:
  - {name: all, effect: allow, principals: ["spiffe://shop/client/*"], functions: ["*"]}
  - {name: no-pay, effect: deny, principals: ["*"], functions: ["shop.Pay.*", "shop.Pay.run()"]}
