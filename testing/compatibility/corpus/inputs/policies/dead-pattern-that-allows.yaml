rules:
  - {name: all, effect: allow, principals: ["spiffe://shop/client/*"], functions: ["shop.Orders.*", "shop.Pay.run()"]}
