package com.example.shop;

import dev.hypha.DistributedRuntime;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
record ShopController(DistributedRuntime runtime) {
    @GetMapping("/price/{article}")
    Prices.Price price(@PathVariable String article) throws InterruptedException {
        return runtime.spawn(PricesCalls.price(article)).join();
    }

    @GetMapping("/inventory")
    int inventory() throws InterruptedException {
        return runtime.spawn(PricesCalls.inventory()).join();
    }
}
