cluster: !text shop
