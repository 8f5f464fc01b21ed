clustr: shop
